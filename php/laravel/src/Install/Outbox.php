<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Facades\File;
use InvalidArgumentException;
use Pogod\Laravel\Outbox\LaravelDatabase;
use Pogod\Laravel\Outbox\Outboxes;

/**
 * Plans what an outbox needs: the setting, a migration for each connection, and the sweeper.
 *
 * @internal
 */
final class Outbox
{
    /** The date of the migration. Any other one may dispatch a job. */
    private const FIRST = '0000_01_01_000000';

    public const SCRIPT = 'outbox-worker.php';

    /** False if the default connection cannot have one. */
    public static function isPossible(): bool
    {
        return rescue(fn () => self::database((string) config('database.default'))->isChosen(), false, report: false);
    }

    /**
     * @param list<string> $names connections, besides those that have an outbox already
     *
     * @throws InvalidArgumentException
     */
    public static function add(Plan $plan, array $names): void
    {
        $before = Outboxes::namesIn(config(Outboxes::SETTING));
        $all = array_values(array_unique([...$before, ...$names]));
        foreach ($all as $name) {
            self::database($name);
            if (!preg_match('/^[\w.-]+$/D', $name)) {
                throw new InvalidArgumentException("For an outbox, rename [$name]: use letters, digits, . _ and -.");
            }
        }

        if ($all !== $before) {
            self::planSetting($plan, $before, $all);
        }
        foreach (array_diff($all, $before) ?: $names as $name) {
            self::planMigration($plan, $name);
        }
        self::planSweeper($plan);
    }

    /** @throws InvalidArgumentException if the connection cannot have an outbox */
    private static function database(string $name): LaravelDatabase
    {
        return new LaravelDatabase($name);
    }

    /**
     * @param list<string> $before
     * @param list<string> $all
     */
    private static function planSetting(Plan $plan, array $before, array $all): void
    {
        $plan->env[Outboxes::VARIABLE] = implode(',', $all);
        $plan->todo[] = $before === Outboxes::namesIn(env(Outboxes::VARIABLE))
            ? 'Set ' . Outboxes::VARIABLE . ' on your servers too, once they have the table pogod_outbox.'
            : "config/queue.php overrides the variable. Set 'outbox' there to '" . implode(',', $all) . "'.";
    }

    /** That of the default connection names none: it may be SQLite here, and MySQL on the servers. */
    private static function planMigration(Plan $plan, string $name): void
    {
        $isDefault = $name === config('database.default');
        $ending = '_create_pogod_outbox_table' . ($isDefault ? '' : '_on_' . strtr($name, '.-', '__')) . '.php';

        $directory = database_path('migrations');
        foreach (File::isDirectory($directory) ? File::allFiles($directory) : [] as $file) {
            if (str_ends_with($file->getFilename(), $ending)) {
                return;
            }
        }

        $stub = Plan::stub('outbox-migration.php');
        $plan->migrations["$directory/" . self::FIRST . $ending] = $isDefault
            ? $stub
            : str_replace("Migration\n{\n", "Migration\n{\n    protected \$connection = '$name';\n\n", $stub);
        $plan->todo[] = "Run `php artisan migrate` now: a dispatch in a transaction of $name needs the table.";
    }

    private static function planSweeper(Plan $plan): void
    {
        $plan->scripts[] = self::SCRIPT;
        if (preg_match('/^[^#\n]*' . preg_quote(self::SCRIPT) . '/m', $plan->toml)) {
            return;
        }

        // The first [[worker]] of a file would take the place of the one that pogod runs by default.
        if (!preg_match('/^\s*\[\[\s*worker\s*]]/m', $plan->toml)) {
            $plan->todo[] = 'pogod.toml has no [[worker]] here. Give the nodes one with script = "' . self::SCRIPT
                . '", processes = 1 and queues = ["pogod-outbox"], or it is swept only between jobs.';

            return;
        }

        $isTaken = preg_match('/^\s*name\s*=\s*["\']outbox["\']/m', $plan->toml);
        $plan->addSweeper($isTaken ? 'outbox-sweeper' : 'outbox', self::SCRIPT);
    }
}
