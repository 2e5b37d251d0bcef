<?php

declare(strict_types=1);

namespace Pogod\Http;

use RuntimeException;

/**
 * No node has taken the request, so nothing was done. The code is the status of HTTP, if there was an answer.
 *
 * @internal
 */
final class Unsent extends RuntimeException
{
}
