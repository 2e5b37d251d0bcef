<?php

declare(strict_types=1);

namespace Shop;

use RuntimeException;

/** A service has answered 429. That is not the job's fault, so it should cost no attempt. */
final class TooManyRequests extends RuntimeException
{
    public function __construct(public readonly int $retryAfter)
    {
        parent::__construct("429 Too Many Requests: retry after $retryAfter seconds");
    }
}
