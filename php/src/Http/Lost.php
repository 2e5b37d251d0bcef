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
    /** @param bool $isLate the time was up, so the node may still be at work on the request */
    public function __construct(string $message, public readonly bool $isLate = false)
    {
        parent::__construct($message);
    }
}
