<?php

declare(strict_types=1);

namespace Pogod\Http;

use RuntimeException;

/**
 * A call is refused, with the code and the message that the native function gives.
 *
 * @internal
 */
final class Refused extends RuntimeException
{
    /**
     * @param int  $index    of the payload to blame
     * @param bool $heldBack the feature level is too low
     */
    public function __construct(
        string $message,
        int $code,
        public readonly int $status = 400,
        public readonly int $index = 0,
        public readonly bool $heldBack = false,
    ) {
        parent::__construct($message, $code);
    }
}
