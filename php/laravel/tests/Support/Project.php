<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Illuminate\Contracts\Console\Kernel;
use Illuminate\Queue\Queue;
use Illuminate\Support\Env;
use PDO;
use RuntimeException;
use Symfony\Component\Process\Process;

/** A directory with an application, and the processes that run in it. */
final class Project
{
    public string $dir;

    /** @var list<Process> */
    private array $processes = [];

    public function __construct()
    {
        mkdir($this->dir = getenv('SCRATCH') . '/' . uniqid());
    }

    public static function skeleton(): self
    {
        static $template;
        $template ??= tap(new self(), function (self $project) {
            $project->run('composer create-project laravel/laravel shop');
            $project->dir .= '/shop';
        });

        return $template->copy();
    }

    /** The skeleton after `composer require`. */
    public static function withPackage(): self
    {
        static $template;
        $template ??= tap(self::skeleton(), function (self $project) {
            $project->run('composer config repositories.pogod path ' . escapeshellarg(dirname(__DIR__, 2)));
            $project->run('composer require pogod/laravel:@dev');

            (new PDO("sqlite:$project->dir/storage/database.sqlite"))->exec('create table job_batches (
                id, name, total_jobs, pending_jobs, failed_jobs, failed_job_ids, options,
                cancelled_at, created_at, finished_at)');
        });

        return $template->copy();
    }

    /** The same after pogod:install. Its schedule runs only when asked, and nothing waits after a crash. */
    public static function installed(): self
    {
        static $template;
        $template ??= tap(self::withPackage(), function (self $project) {
            $project->run('pogod php artisan pogod:install');
            $project->replace('pogod.toml', 'cron = "* * * * *"', 'at = "2099-01-01 00:00"');
            $project->replace('pogod.toml', "processes = 4\noverlap", "processes = 1\noverlap");
            $project->replace('pogod.toml', "[queue]\n", "[queue]\nbackoff = []\n");
            $project->replace('pogod.toml', '"90s"', '"10m"');
        });

        return $template->copy();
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

    public function read(string $file): string
    {
        return is_file("$this->dir/$file") ? file_get_contents("$this->dir/$file") : '';
    }

    public function write(string $file, string $content): void
    {
        file_put_contents("$this->dir/$file", $content);
    }

    public function replace(string $file, string $old, string $new): void
    {
        throw_unless(str_contains($this->read($file), $old), "$file does not have $old");
        $this->write($file, str_replace($old, $new, $this->read($file)));
    }

    /** Returns what the command has printed, and throws if it fails. */
    public function run(string $command, array $env = []): string
    {
        $process = Process::fromShellCommandline($command, $this->dir, $env + ['COLUMNS' => 150], timeout: 120);

        return $process->mustRun()->getOutput();
    }

    /** The process ends with close(), or with this one. */
    public function start(string $command, array $env = []): Process
    {
        $line = "exec setpriv --pdeathsig KILL $command >>storage/logs/processes.log 2>&1";
        $process = Process::fromShellCommandline($line, $this->dir, $env, timeout: null);
        $process->start();

        return $this->processes[] = $process;
    }

    /** Waits until the condition gives something, and returns that. */
    public function await(string $what, callable $condition): mixed
    {
        for ($deadline = time() + 180; time() < $deadline; usleep(20_000)) {
            if ($result = $condition()) {
                return $result;
            }
        }

        throw new RuntimeException("Waited in vain until $what.\n" . $this->run('tail -n 40 storage/logs/*'));
    }

    public function close(): void
    {
        foreach (array_reverse($this->processes) as $process) {
            $process->stop(0);
        }
    }

    private function copy(): self
    {
        return tap(new self(), fn (self $copy) => $copy->run('cp -a ' . escapeshellarg("$this->dir/.") . ' .'));
    }
}
