<?php

declare(strict_types=1);

namespace Pogod\Laravel\Check;

use Pogod\Laravel\Current\HostedWorker;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Framework\SignalHandlers;
use Pogod\Laravel\Reports\JobLog;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Laravel\Settings\Replaced;
use Pogod\Laravel\Settings\Settings;
use Pogod\Laravel\SqliteTransactions;
use Pogod\Native\ReservingSource;
use Pogod\Settings\InvalidSettings;
use Pogod\Settings\Kind;
use Pogod\Settings\Parse;
use Pogod\Settings\Setting;

/**
 * Finds the settings that the package does not understand. It reads the configuration, because config:cache hides .env.
 *
 * @internal
 */
final class SettingMistakes
{
    /** The keys of a connection, with the variables that set them for the connection "pogod". */
    private const OF_CONNECTION = [
        'after_commit' => [Kind::OnOff, Settings::AFTER_COMMIT_VARIABLE],
        'block_for' => [Kind::Duration, null],
        'job_log' => [Kind::LogLevel, JobLog::VARIABLE],
        'outbox_fallback' => [Kind::OnOff, OutboxSettings::FALLBACK_VARIABLE],
        'outbox_strict' => [Kind::OnOff, OutboxSettings::STRICT_VARIABLE],
        'work_ahead' => [Kind::OnOffAuto, ReservingSource::WORK_AHEAD],
    ];

    /** @return list<string> */
    public static function all(): array
    {
        return array_values(array_filter([...self::ofPackage(), ...self::ofHostedWorker(), self::ofTimeOuts()]));
    }

    /** For the start of a worker. queue:work has options in place of the variables of a [[worker]]. */
    public static function stopWorker(): void
    {
        $isReplaced = array_diff(Replaced::names(), QueueConfig::pogodConnections()) === [];

        InvalidSettings::throwIfAny([
            ...self::ofPackage(),
            ...(Caller::outermost(HostedWorker::class) ? self::ofHostedWorker() : []),
            $isReplaced ? null : Replaced::VARIABLE . ' has a name that pogod cannot replace. pogod:check says which.',
        ]);
    }

    /** @return list<string|null> */
    private static function ofPackage(): array
    {
        return [
            ...self::ofConnections(),
            Kind::Duration->mistake('services.pogod.timeout', config('services.pogod.timeout')),
            Kind::OnOff->mistake('services.pogod.dashboard.enabled', config('services.pogod.dashboard.enabled')),
            Kind::TransactionMode->mistake(SqliteTransactions::VARIABLE, config(SqliteTransactions::SETTING)),
            Setting::mistake(),
        ];
    }

    /** @return list<string|null> */
    private static function ofHostedWorker(): array
    {
        return [
            Kind::Backoff->mistake('QUEUE_BACKOFF', Settings::get('backoff')),
            Kind::OnOff->mistake('QUEUE_FORCE', Settings::get('force')),
            self::ofMemory(Settings::get('memory')),
            Kind::OnOff->mistake('QUEUE_RESTORE_CONFIG', Settings::get('restore_config')),
            Kind::Duration->mistake('QUEUE_SLEEP', Settings::get('sleep')),
            Kind::Count->mistake('QUEUE_TRIES', Settings::get('tries')),
        ];
    }

    /** Only the worker knows its own memory_limit. */
    private static function ofMemory(mixed $memory): ?string
    {
        if (!Settings::isShare($memory)) {
            return Kind::Megabytes->mistake('QUEUE_MEMORY', $memory);
        }

        return Settings::shareOfLimit($memory) === null && Caller::outermost(HostedWorker::class)
            ? 'QUEUE_MEMORY is a share of memory_limit, which this worker lacks. '
                . 'Set memory_limit of the [[worker]] to a size, or write one such as "512M" here.'
            : null;
    }

    private static function ofTimeOuts(): ?string
    {
        return !SignalHandlers::killsAtTimeOut() && Caller::outermost(HostedWorker::class)
            ? 'Worker::$killOnTimeout = false has no effect on a [[worker]]: the node ends the script of a job that '
                . 'times out, so no finally block runs. Tidy up in failed() or interrupted(), or use queue:work.'
            : null;
    }

    /** @return list<string|null> */
    private static function ofConnections(): array
    {
        $mistakes = [];
        foreach (array_unique(['pogod', ...QueueConfig::pogodConnections()]) as $connection) {
            foreach (self::OF_CONNECTION as $key => [$kind, $variable]) {
                $path = "queue.connections.$connection.$key";
                $value = config($path);

                // Each of these is off by default. A replaced connection has copies of pogod's values.
                $isOff = Parse::bool($value) === false;
                $isCopy = $connection !== 'pogod' && $value === config("queue.connections.pogod.$key");
                if (!$isOff && !$isCopy) {
                    $name = $connection === 'pogod' && $variable !== null ? "$variable ($path)" : $path;
                    $mistakes[] = $kind->mistake($name, $value);
                }
            }
        }

        return $mistakes;
    }
}
