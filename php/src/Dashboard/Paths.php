<?php

declare(strict_types=1);

namespace Pogod\Dashboard;

/**
 * Says which requests may go on to the node.
 *
 * Pushing is not among them: a worker unserializes a payload, so whoever may write one can run code. Nor are the
 * values of the store, which may be secret, and which the application unserializes too.
 *
 * @internal
 */
final class Paths
{
    /** Below /api/v1. NAME is that of a queue, a schedule or an app, and ID that of a job. */
    private const PASSED_ON = [
        'GET' => [
            'session', 'overview', 'nodes', 'doctor', 'notices',
            'history', 'history/names', 'history/queues', 'history/processes',
            'pages', 'history/pages',
            'jobs', 'jobs/count', 'jobs/reasons',
            'queues', 'queues/NAME', 'queues/NAME/jobs', 'queues/NAME/jobs/count', 'queues/NAME/jobs/ID',
            'queues/NAME/jobs/ID/output', 'queues/NAME/jobs/ID/stack',
            'queues/NAME/failed', 'queues/NAME/failed/reasons', 'queues/NAME/groups',
            'schedules', 'schedules/upcoming', 'schedules/NAME/next', 'schedules/NAME/history',
            'schedules/NAME/missed',
            'locks', 'kv',
            'apps', 'apps/NAME/channels',
        ],
        'POST' => [
            'jobs/retry', 'jobs/delete', 'jobs/run',
            'queues/NAME/pause', 'queues/NAME/resume', 'queues/NAME/jobs/ID/run', 'queues/NAME/failed/ID/retry',
            'queues/NAME/jobs/ID/rerun', 'queues/NAME/failed/ID/restart', 'queues/NAME/signals', 'queues/NAME/limits',
            'schedules/NAME/run', 'schedules/NAME/pause', 'schedules/NAME/resume', 'schedules/NAME/backfill-missed',
            'locks/force-release',
        ],
        'DELETE' => ['queues/NAME/jobs/ID', 'queues/NAME/failed/ID', 'queues/NAME/limits'],
    ];

    /** @param list<string> $segments */
    public static function isPassedOn(string $method, array $segments): bool
    {
        return array_filter(self::PASSED_ON[$method] ?? [], fn (string $path) => self::is($path, $segments)) !== [];
    }

    /** @param list<string> $segments */
    public static function isAsset(array $segments): bool
    {
        return $segments !== [] && preg_grep('/^\w[\w.-]*$/D', $segments, PREG_GREP_INVERT) === [];
    }

    /** @param list<string> $segments */
    public static function is(string $pattern, array $segments): bool
    {
        $parts = explode('/', $pattern);

        return count($parts) === count($segments)
            && !in_array(false, array_map(self::fits(...), $parts, $segments), true);
    }

    private static function fits(string $part, string $segment): bool
    {
        return match ($part) {
            'ID' => preg_match('/^\d{1,20}-\d{1,20}$/D', $segment) === 1,
            // A proxy before the node may decode "../x", and follow it to another route.
            'NAME' => $segment !== '' && !preg_match('~(^|/)\.\./|/\.\.$~D', $segment),
            default => $segment === $part,
        };
    }
}
