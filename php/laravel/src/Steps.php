<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Pogod\Laravel\Payload\Key;
use Pogod\Laravel\Queue\Signal;
use UnitEnum;

/** Sends a signal where you have no job object to call signal() on, and starts the fake for tests. */
final class Steps
{
    /**
     * Sends a signal to the job whose id Queue::push() or `$this->job->getJobId()` has returned. That id also reaches a
     * job that has failed, or was retried.
     *
     * @return bool false if the job has a signal of that name already, which it keeps
     *
     * @throws SignalRefused if there is no such job, or its wait has timed out
     */
    public static function signalJob(
        string $id,
        string $name,
        mixed $value = true,
        string|UnitEnum|null $queue = null,
        ?string $connection = null,
    ): bool {
        return (new Signal($name, $value))->sendToId($id, $queue, $connection);
    }

    /**
     * Sends a signal to the job of a class whose signalKey() returns $key. It suits queued listeners.
     *
     * @param class-string $class
     *
     * @return bool false if the job has a signal of that name already, which it keeps
     *
     * @throws SignalRefused if there is no such job, or its wait has timed out
     */
    public static function signalKey(
        string $class,
        mixed $key,
        string $name,
        mixed $value = true,
        string|UnitEnum|null $queue = null,
        ?string $connection = null,
    ): bool {
        return (new Signal($name, $value))->sendToKey($class, Key::named($class, $key), $queue, $connection);
    }

    /** Until the test ends, signals stay in this process, and jobs on the sync driver stop at sleeps and waits. */
    public static function fake(): StepsFake
    {
        return app()->instance(StepsFake::class, new StepsFake());
    }
}
