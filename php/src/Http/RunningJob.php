<?php

declare(strict_types=1);

namespace Pogod\Http;

/**
 * The remote job for which requests are made.
 *
 * @internal
 */
interface RunningJob
{
    /** For the header that names who pushes, or takes a lock. */
    public function origin(): string;

    /** Seconds for which one request may wait for a lock. PHP handles no alarm until the answer has come. */
    public function longestWait(): float;

    /** Returns when a node has answered a moment ago. The job's time stands still meanwhile. */
    public function awaitNode(): void;
}
