<?php

declare(strict_types=1);

namespace Pogod\Check;

/**
 * What pogod:check needs of a framework. "Former" is the queue that pogod has replaced.
 *
 * @internal
 */
interface Application
{
    public function environment(): ProcessEnvironment;

    public function framework(): FrameworkVersion;

    /** The command that makes the workers load the code and the settings anew. */
    public function restartCommand(): string;

    /** @return list<Finding> whether new jobs reach pogod, and none the former queue */
    public function connections(): array;

    /** @return list<Finding> whether a rollback still takes back what it took back in the former queue */
    public function transactions(): array;

    /** @return list<Finding> the jobs that wait in the former queue */
    public function backlog(): array;

    /** @return list<Finding> notes on the jobs that have failed in the former queue, with the way to retry them */
    public function formerFailures(): array;

    /** @return list<string> pogod's queues that need one of this application's workers, the main one first */
    public function queues(): array;

    /**
     * Pushes a job that calls Probe::answer(), and postpones itself if that returns true.
     *
     * @return string the id of the job
     */
    public function pushProbe(string $queue, string $probe): string;

    /** @return list<Scheduler> those that have tasks */
    public function schedulers(): array;
}
