<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Illuminate\Queue\InteractsWithQueue;
use Pogod\Laravel\Reports\JobReport;
use Pogod\Laravel\Reports\ProgressMessage;
use Pogod\Laravel\Reports\Result;

/** For jobs and queued listeners that say how far they are, or leave a result. Other drivers only check the values. */
trait Reports
{
    use InteractsWithQueue;

    /**
     * Is a property so that it is serialized with a chain.
     *
     * @internal
     */
    public string $pogodHandle;

    /**
     * Says how far the job is. Call it as often as you like: pogod writes at most one value a second. An encrypted
     * job keeps the first 400 bytes of the message.
     *
     * @throws \ValueError for a number below 0, or a message of over 1,024 bytes
     */
    public function progress(int|float $done, int|float|null $total = null, string $message = ''): void
    {
        $job = JobReport::jobOf($this);
        JobReport::of($job ?? $this)->setProgress($done, $total, ProgressMessage::toKeep($job, $message));
    }

    /**
     * Sets what the job leaves if this attempt completes it.
     *
     * @throws \ValueError     for a value that is not fit for JSON, or has over 1 MiB as that; encrypted, 512 KiB
     * @throws \LogicException within a step
     */
    public function result(mixed $value): void
    {
        $job = JobReport::jobOf($this);
        JobReport::of($job ?? $this)->setEncodedResult(Result::toKeep($this, $job, $value));
    }
}
