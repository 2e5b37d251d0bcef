<?php

declare(strict_types=1);

namespace Pogod\Scheduled;

use Pogod\Node\Gateway;
use Pogod\Node\TaskReport;
use Pogod\Settings\Parse;

/**
 * A scheduler that pogod has not started, such as schedule:run under cron. No node sees the end of its process.
 *
 * @internal
 */
final class RemoteScheduler
{
    /** In place of a name, this turns the reports off, as do false, no and 0. */
    public const OFF = 'off';

    private const MOST_BYTES = 100;
    private const FATAL = E_ERROR | E_PARSE | E_CORE_ERROR | E_COMPILE_ERROR | E_USER_ERROR;

    /** Beside a node's socket, a [[schedule]] runs the scheduler, and any other run is somebody's trial. */
    public static function isReported(string $name, Gateway $node): bool
    {
        return Parse::bool($name) !== false && $node->usesUrl();
    }

    /** The schedule under which the node lists its tasks. */
    public static function scheduleOf(string $name): string
    {
        return TaskReport::REMOTE . substr(preg_replace('/[^\w.-]+/', '-', $name), 0, self::MOST_BYTES);
    }

    public static function reporter(string $name, Gateway $node): Reporter
    {
        $reporter = new Reporter(self::scheduleOf($name), node: $node);

        $process = getmypid();
        register_shutdown_function(static function () use ($reporter, $process): void {
            if (getmypid() === $process) { // a task may fork
                self::exiting($reporter);
            }
        });

        return $reporter;
    }

    private static function exiting(Reporter $reporter): void
    {
        $error = error_get_last();
        $isFatal = $error !== null && ($error['type'] & self::FATAL) !== 0;
        if ($isFatal && function_exists('ini_set')) {
            ini_set('memory_limit', '-1'); // the task may have used it up
        }

        $reporter->cutOff($isFatal ? "$error[message]\n$error[file]:$error[line]" : 'its process has exited');
    }
}
