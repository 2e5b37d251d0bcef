<?php

declare(strict_types=1);

namespace Pogod\Http;

use RuntimeException;

/**
 * The request was sent and no answer came, so it may have been carried out.
 *
 * @internal
 */
final class Lost extends RuntimeException
{
}
