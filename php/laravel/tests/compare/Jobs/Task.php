<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

use App\Compare\Record;
use Closure;
use Illuminate\Bus\Batchable;
use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\InteractsWithQueue;
use Illuminate\Queue\SerializesModels;
use Laravel\SerializableClosure\SerializableClosure;
use LogicException;
use RuntimeException;
use Throwable;

/** A job that does what its scenario says, with any of Laravel's properties. */
class Task implements ShouldQueue
{
    use Batchable;
    use InteractsWithQueue;
    use Queueable;
    use SerializesModels;

    /** The $timeout of jobs that hang: ample for an attempt that does not. */
    public const TIMEOUT = 3;

    public string|SerializableClosure $does;

    /**
     * @param string|Closure $does a closure that gets the job, or words of act(): "release throw, work" releases and
     *     throws at the first attempt, and works at all later ones
     * @param string $whenFailed words of act() for failed()
     */
    public function __construct(
        public string $name,
        string|Closure $does = 'work',
        public string $whenFailed = 'work',
        public ?int $tries = null,
        public ?int $maxExceptions = null,
        public int|array|null $backoff = null,
        public ?int $timeout = null,
        public bool $failOnTimeout = false,
        public mixed $retryUntil = null,
        public mixed $with = null,
    ) {
        $this->does = is_string($does) ? $does : new SerializableClosure($does);
    }

    public function displayName(): string
    {
        return $this->name;
    }

    public function handle(): void
    {
        Record::add("ran $this->name#{$this->attempts()}");

        if (is_string($this->does)) {
            $attempts = explode(', ', $this->does);
            $this->act($attempts[$this->attempts() - 1] ?? end($attempts));
        } else {
            ($this->does)($this);
        }
    }

    public function failed(?Throwable $e): void
    {
        Record::add("failed() $this->name " . Record::exception($e));
        $this->act($this->whenFailed);
    }

    public function act(string $words): void
    {
        foreach (explode(' ', $words) as $word) {
            match ($word) {
                'work' => null,
                'throw' => throw new RuntimeException('boom'),
                'wrap' => throw new RuntimeException('outer', 0, new LogicException('inner')),
                'error' => intdiv(1, 0),
                'warn' => trigger_error('careful', E_USER_WARNING),
                'release' => $this->release(),
                'delete' => $this->delete(),
                'fail' => $this->fail(new LogicException('given up')),
                'exit' => exit(3),
                'exit-once' => cache()->add('has exited', true, 600) ? exit(3) : null,
                'fatal' => eval('function strlen() {}'),
                'exhaust' => ini_set('memory_limit', '100M') . str_repeat('x', 200 << 20),
                'crash' => posix_kill(getmypid(), 9),
                'hang' => sleep(600),
                'spin' => self::spin(600),
                'resume' => app('queue')->resume(config('queue.default'), 'high'),
                'compare-id' => Record::value('same id', $this->job->getJobId() == cache('id')),
                'stop' => self::signalService(15),
                'kill' => self::signalService(9),
            };
        }
    }

    /** Uses the processor for so many seconds. */
    public static function spin(float $seconds): void
    {
        $used = fn () => getrusage()['ru_utime.tv_sec'] + getrusage()['ru_utime.tv_usec'] / 1e6;
        for ($end = $used() + $seconds; $used() < $end;) {
            hash('sha256', str_repeat('x', 100_000));
        }
    }

    /** Signals queue:work or the node. Without the file, the stage waits until it has started the next one. */
    private static function signalService(int $signal): void
    {
        $pid = (int) file_get_contents(storage_path('pid'));
        unlink(storage_path('pid'));
        posix_kill($pid ?: throw new LogicException('The stage has written no pid.'), $signal);
    }
}
