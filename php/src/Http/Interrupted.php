<?php

declare(strict_types=1);

namespace Pogod\Http;

use RuntimeException;

/**
 * A signal, or the caller's own condition, has ended the wait for an answer.
 *
 * @internal
 */
final class Interrupted extends RuntimeException
{
}
