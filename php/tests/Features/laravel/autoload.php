<?php

// The jobs of the Laravel application. Its data is in the directory that SITE names.

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Illuminate\Bus\Batchable;
use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Console\Kernel;
use Illuminate\Contracts\Queue\ShouldBeEncrypted;
use Illuminate\Contracts\Queue\ShouldBeUnique;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Database\Eloquent\Model;
use Illuminate\Queue\InteractsWithQueue;
use Illuminate\Queue\SerializesModels;
use Illuminate\Support\Facades\DB;
use Pogod\Laravel\HasWorkflow;
use Pogod\Laravel\Reports;
use RuntimeException;

require_once __DIR__ . '/../../../laravel/tests/skeleton/bootstrap/distribution.php';
require_once __DIR__ . '/../autoload.php';

/** Boots it in this process, and makes its tables. */
function boot(): void
{
    (require __DIR__ . '/bootstrap/app.php')->make(Kernel::class)->bootstrap();

    touch('database.sqlite');
    DB::unprepared('pragma journal_mode = wal; begin;
        create table failed_jobs (id integer primary key, uuid unique, connection, queue, payload, exception,
            failed_at);
        create table job_batches (id primary key, name, total_jobs, pending_jobs, failed_jobs, failed_job_ids, options,
            cancelled_at, created_at, finished_at);
        create table jobs (id integer primary key, queue, payload, attempts, reserved_at, available_at, created_at);
        create index queue on jobs (queue);
        commit');
}

class Job implements ShouldQueue
{
    use Batchable;
    use InteractsWithQueue;
    use Queueable;

    public function __construct(public mixed $data = null, public int $user = 0)
    {
    }

    public function handle(): void
    {
        tick();
    }
}

/** Its data is the name of a function of words.php. */
final class Calls extends Job
{
    public function handle(): void
    {
        (__NAMESPACE__ . "\\$this->data")();
    }
}

final class Unique extends Job implements ShouldBeUnique
{
    public function uniqueId(): string
    {
        return (string) $this->user;
    }
}

final class Encrypted extends Job implements ShouldBeEncrypted
{
}

final class Tagged extends Job
{
    public function tags(): array
    {
        return ["shop:$this->user"];
    }
}

final class Order extends Model
{
}

final class WithModels extends Job
{
    use SerializesModels;
}

final class Fails extends Job
{
    public function handle(): void
    {
        tick();

        throw new RuntimeException('The gateway answered 503');
    }
}

/** Middleware: a job that a later one puts back counts as if it had run. */
final class TicksIfReleased
{
    public function handle(Job $job, callable $next): void
    {
        $next($job);
        $job->job->isReleased() && tick();
    }
}

/** Its data is the number of its tries. */
final class TriesAgain extends Job
{
    public int $tries = 1000;
    public int $maxExceptions = 3;

    public function handle(): void
    {
        $this->attempts() < $this->data && $this->release();
        tick();
    }
}

/** Does something so many times. */
final class Repeats extends Job
{
    use HasWorkflow;
    use Reports;

    public int $tries = 2;

    public function __construct(private string $what, private int $count)
    {
    }

    public function handle(): void
    {
        if ($this->what === 'child') {
            $this->all('children', fn (): array => many($this->count, fn (): Job => new Job()));

            return;
        }

        for ($i = 1; $i <= $this->count; $i++) {
            match ($this->what) {
                'step' => $this->step("step $i", tick(...)),
                'sleep' => [$this->step("step $i", tick(...)), $this->sleep("sleep $i", 0.001)],
                'progress' => $this->progress($i, $this->count),
                'info', 'debug' => logger()->log($this->what, "line $i"),
            };
        }
        if (!in_array($this->what, ['step', 'sleep'], true)) {
            tick($this->count);
        }
    }
}
