<?php

declare(strict_types=1);

namespace App\Compare;

use App\Compare\Jobs\Gate;
use App\Operator;
use Generator;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\DB;
use Pogod\Client;
use Pogod\Laravel\Node;
use Pogod\Laravel\PogodException;
use RuntimeException;
use Symfony\Component\Process\Process;

/**
 * Plays the scenarios on one side, one after the other, and is the supervisor of that side's queue:work or node.
 *
 * There is one worker. Whenever the stage pushes or looks, that worker waits in a Gate job.
 */
final class Stage
{
    /** A job that is due later than in so many seconds is not waited for, but recorded with its delay. */
    private const FAR = 150;

    private const PATIENCE = 120;

    private ?Process $process = null;

    /** @var array<string, mixed> the State that the last Gate has found */
    private array $state;

    /** @param string $command starts queue:work or the node */
    public function __construct(private readonly string $command)
    {
    }

    /** Writes a line of JSON for each scenario to storage/records: its name and its record. */
    public function playAll(): void
    {
        $this->createTables();
        $this->closeGate();
        $fresh = $this->state;

        foreach (array_filter(Scenario::all(), fn (Scenario $scenario) => $scenario->canRun()) as $name => $scenario) {
            Record::take();
            $this->play($scenario);
            $this->recordRemains($fresh);
            file_put_contents(storage_path('records'), json_encode([$name, Record::take()]) . "\n", FILE_APPEND);

            if ($this->state !== $fresh) {
                Gate::open(Gate::EXIT);
                $this->closeGate();
            }
            $this->clear();
        }

        $this->process->stop(0);
    }

    /** Waits until jobs have printed the text, and returns all that they have printed. */
    public function outputWith(string $text): string
    {
        $this->await("a job has printed $text", function () use ($text, &$output) {
            $jobs = self::isPogod() ? iterator_to_array(Node::jobs('default', 'completed'), false) : [];
            $output = file_get_contents(storage_path('logs/supervised.log')) . implode(array_column($jobs, 'output'));

            return str_contains($output, $text);
        });

        return $output;
    }

    /**
     * A node may reserve a job for a worker that has just become busy, and gives it back a moment later. Until then, a
     * more urgent job cannot overtake it.
     */
    public function awaitNoneReserved(): void
    {
        if (self::isPogod()) {
            Node::store()->set('barrier', '', 60); // a reservation that is on its way is in the log before this
        }

        $reserved = fn () => collect(Node::status())->where('queue', '!=', 'gate')->sum('reserved');
        $this->await('no job is reserved', fn () => !self::isPogod() || $reserved() === 0);
    }

    private function play(Scenario $scenario): void
    {
        $steps = ($scenario->play)($this);
        if ($steps instanceof Generator) {
            for (; $steps->valid(); $steps->next()) {
                $this->letWork();
            }
        } else {
            unset($steps); // what dispatch() returns pushes when it is destroyed
            $this->letWork();
        }
    }

    /** A job may push another after its own deletion, so the queues are looked at again behind the Gate. */
    private function letWork(): void
    {
        do {
            Gate::open(Gate::GO_ON);
            $this->closeGate();
        } while (!$this->jobsAreDone());
    }

    private function closeGate(): void
    {
        $this->await('the jobs are done', $this->jobsAreDone(...));

        dispatch(new Gate())->onQueue('gate');
        $this->await('the worker is at the gate', Gate::isReached(...));
        $this->state = Gate::state();
    }

    private function jobsAreDone(): bool
    {
        $delays = $this->delays();

        return $delays !== null && min([INF, ...$delays]) > self::FAR && is_file(storage_path('pid'));
    }

    /** @return list<int>|null the seconds until each delayed job is due; null while there are other jobs */
    private function delays(): ?array
    {
        if (!self::isPogod()) {
            $jobs = DB::connection('queue')->table('jobs')->where('queue', '!=', 'gate')->get();

            return $jobs->map(fn (object $job) => $job->available_at - time())->all();
        }

        try {
            $queues = collect(Node::status())->where('queue', '!=', 'gate');
            $delays = $queues->where('delayed', '>', 0)
                ->flatMap(fn (array $queue) => iterator_to_array(Node::jobs($queue['queue'], 'delayed'), false))
                ->map(fn (array $job) => strtotime($job['due_at'] ?? 'now') - time());
        } catch (PogodException) {
            return null; // the node is starting
        }

        $total = $queues->sum(fn (array $queue) => $queue['pending'] + $queue['reserved'] + $queue['delayed']);

        return $total === $delays->count() && json_decode((new Client())->status())->ready ? $delays->all() : null;
    }

    /** @param array<string, mixed> $fresh the State of a new worker */
    private function recordRemains(array $fresh): void
    {
        foreach ($this->state as $name => $value) {
            if ($value !== $fresh[$name]) {
                Record::value("next job sees $name", $value);
            }
        }
        foreach (collect($this->delays())->sort() as $seconds) {
            Record::add('a job waits ' . 5 * round($seconds / 300) . ' minutes');
        }
        foreach (DB::table('orders')->pluck('name') as $name) {
            Record::value('row', $name);
        }
        foreach (DB::connection('queue')->table('cache_locks')->orderBy('key')->pluck('key') as $key) {
            Record::value('lock', $key);
        }

        // Of the exception's text: each class and message. Left out are the files and traces, which name the worker,
        // and the cause that a node writes in place of a trace.
        $failed = collect(app('queue.failer')->all())->map(function (object $job) {
            preg_match_all('~(?:\A|\n\nNext )(.*?)(?: in /| in laravel-serial|\npogod: |\z)~s', $job->exception, $all);
            $name = json_decode($job->payload)->displayName;

            return "failed record $name on $job->queue: " . implode(', then ', $all[1]);
        });
        $failed->sort()->each(fn (string $line) => Record::add($line));
    }

    private function clear(): void
    {
        Artisan::call('queue:flush');
        app('queue')->clear('default');
        DB::table('orders')->delete();
        DB::connection('queue')->table('cache_locks')->delete();
        DB::connection('queue')->table('cache')->where('key', 'not like', '%queue:restart')->delete();
    }

    private function createTables(): void
    {
        DB::unprepared('
            create table orders (id integer primary key autoincrement, name);
            create table job_batches (id, name, total_jobs integer, pending_jobs integer, failed_jobs integer,
                failed_job_ids, options, cancelled_at, created_at, finished_at)');
        DB::connection('queue')->unprepared('
            create table jobs (id integer primary key autoincrement, queue, payload, attempts integer,
                reserved_at integer, available_at integer, created_at integer);
            create table failed_jobs (id integer primary key, uuid unique on conflict ignore, connection, queue,
                payload, exception, failed_at);
            create table cache (key primary key, value, expiration integer);
            create table cache_locks (key primary key, owner, expiration integer)');
    }

    private function await(string $what, callable $condition): void
    {
        $deadline = time() + self::PATIENCE;
        for ($pause = 5_000; time() < $deadline; $pause = min($pause + 3_000, 50_000)) {
            $this->supervise();
            clearstatcache();
            if ($condition()) {
                return;
            }
            usleep($pause);
        }

        $lines = array_slice(Record::take(), 0, 60);

        throw new RuntimeException(implode("\n", ["Waited in vain until $what.", ...$lines]));
    }

    private function supervise(): void
    {
        if (!$this->process?->isRunning()) {
            if (config('services.pogod.url') && $this->process?->hasBeenSignaled()) {
                Operator::freeJobsOfDeadWorkers(base_path());
            }

            $line = 'echo $$ >storage/pid; '
                . "exec setpriv --pdeathsig KILL $this->command >>storage/logs/supervised.log 2>&1";
            $this->process = Process::fromShellCommandline($line, base_path(), timeout: null);
            $this->process->start();
        }
    }

    private static function isPogod(): bool
    {
        return config('queue.default') === 'pogod';
    }
}
