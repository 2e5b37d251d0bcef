<?php

declare(strict_types=1);

namespace Pogod\Laravel\Payload;

use Illuminate\Contracts\Queue\Job;
use Illuminate\Events\CallQueuedListener;

/**
 * Tells which jobs use HasSteps. It asks their class, so that a deployment can give steps to jobs that wait already.
 *
 * @internal
 */
final class Stepped
{
    /** @var array<string, bool> by class */
    private static array $known = [];

    /** @param array<string, mixed>|null $payload */
    public static function isIn(?array $payload): bool
    {
        $class = $payload['data']['commandName'] ?? null;
        $class = $class === CallQueuedListener::class ? $payload['displayName'] ?? null : $class;

        return is_string($class) && self::is($class);
    }

    /** False also if its class cannot be loaded. Such a job must still be settled. */
    public static function isJob(Job $job): bool
    {
        return rescue(static fn (): bool => self::isIn($job->payload()), false, report: false);
    }

    public static function is(string $class): bool
    {
        if (!isset(self::$known[$class]) && !class_exists($class)) {
            return false;
        }

        return self::$known[$class] ??= isset(class_uses_recursive($class)[MarkedAsStepped::class]);
    }

    /** The class of a job, or of the listener that it calls. */
    public static function classOf(object $job): string
    {
        return $job instanceof CallQueuedListener ? $job->class : $job::class;
    }
}
