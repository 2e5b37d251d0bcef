<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Illuminate\Contracts\Console\Kernel;
use Illuminate\Queue\Queue;
use Illuminate\Support\Env;
use PDO;
use Pogod\Tests\Directory;
use Pogod\Tests\Support\PlainPhp;

/** A directory with a Laravel application. */
final class Project extends Directory
{
    protected const LOGS = 'storage/logs';

    public static function skeleton(): self
    {
        static $template;
        $template ??= tap((new self())->keep(), function (self $project) {
            $project->run('composer create-project laravel/laravel shop');
            $project->dir .= '/shop';
        });

        return $template->copy();
    }

    /** The skeleton after `composer require`. */
    public static function withPackage(): self
    {
        static $template;
        $template ??= tap(self::skeleton()->keep(), function (self $project) {
            $project->run('composer config repositories.pogod path ' . escapeshellarg(dirname(__DIR__, 4)));
            $project->run('composer require pogod/pogod:@dev');

            (new PDO("sqlite:$project->dir/storage/database.sqlite"))->exec('create table job_batches (
                id, name, total_jobs, pending_jobs, failed_jobs, failed_job_ids, options,
                cancelled_at, created_at, finished_at)');
        });

        return $template->copy();
    }

    /** The same after pogod:install. Its schedules run only when asked, and nothing waits after a crash. */
    public static function installed(): self
    {
        static $template;
        $template ??= tap(self::withPackage()->keep(), function (self $project) {
            $project->run(Workers::php() . ' artisan pogod:install');
            $project->withSchedulesByHand();
            // Server names the data directory, and tests add a [node] of their own.
            $project->replace('pogod.toml', "[node]\ndata_dir", '# data_dir');
            $project->replace('pogod.toml', "processes = 4\noverlap", "processes = 1\noverlap");
            $project->replace('pogod.toml', "[queue]\n", "[queue]\nbackoff = []\n");
            $project->replace('pogod.toml', '"90s"', '"10m"');
            $project->replace('pogod.toml', '8388608', '1048576');
        });

        return $template->copy();
    }

    /** The skeleton after pogod:install --remote, with its cache in pogod, and the file of a node without PHP. */
    public static function remote(): self
    {
        static $template;
        $template ??= tap(self::withPackage()->keep(), function (self $project) {
            $project->run(PlainPhp::command() . ' artisan pogod:install --remote');
            $project->replace('config/cache.php', "'default' => 'file'", "'default' => 'pogod'");
            $project->write('pogod.toml', "[web]\nenabled = false\n[queue]\nauto_create = true\n");
            Workers::addToken($project);
        });

        return $template->copy();
    }

    /** A node that starts no PHP for pages and for the scheduler costs half as much. */
    public function onlyForJobs(): self
    {
        $this->replace('pogod.toml', "[web]\n", "[web]\nenabled = false\n");

        return $this->withoutScheduler();
    }

    /** The clock then starts neither the scheduler nor the nightly backup. */
    public function withSchedulesByHand(): self
    {
        $this->replace('pogod.toml', 'cron = "* * * * *"', 'at = "2099-01-01 00:00"');
        $this->replace('pogod.toml', 'cron = "17 3 * * *"', 'at = "2099-01-01 03:17"');

        return $this;
    }

    public function withoutScheduler(): self
    {
        $this->replace('pogod.toml', "processes = 1\noverlap", "processes = 0\noverlap");

        return $this;
    }

    /** Boots the application in this process. */
    public function boot(): void
    {
        Queue::createPayloadUsing(null);
        Env::disablePutenv();
        $before = [$_ENV, $_SERVER];

        (require "$this->dir/bootstrap/app.php")->make(Kernel::class)->bootstrap();

        [$_ENV, $_SERVER] = $before; // other processes are to read their own .env
        restore_error_handler();
        restore_exception_handler();
    }
}
