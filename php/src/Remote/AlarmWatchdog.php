<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Answers\Clock;

/**
 * Makes up for an alarm that PHP has dropped, as it does with any signal that comes during a call which then throws.
 *
 * A script has no second timer. So a small process, which runs WatchdogProcess, sends SIGURG once the alarm is overdue.
 * That signal is ignored by default, so a late one harms nobody.
 *
 * @internal
 */
final class AlarmWatchdog
{
    private readonly int|false $pid;

    private ?SecondProcess $process = null;

    private float $dueAt = INF;

    /** @var callable|int that of the alarm, when it was set */
    private mixed $handler = 0;

    public function __construct()
    {
        $this->pid = getmypid();

        // Process 1 adopts all orphans, so it would have a child after all.
        if ($this->pid !== 1 && pcntl_signal_get_handler(SIGURG) === SIG_DFL) {
            $this->start();
        }
    }

    /** @param int $seconds as they were just given to pcntl_alarm() */
    public function follow(int $seconds): void
    {
        if ($this->process === null || $this->pid !== getmypid()) {
            return;
        }

        $this->dueAt = $seconds > 0 ? Clock::now() + $seconds : INF;
        $this->handler = pcntl_signal_get_handler(SIGALRM);
        $this->process->tell(sprintf('%F', $seconds > 0 ? $this->dueAt : 0));
    }

    private function start(): void
    {
        $code = 'require $argv[1]; ' . WatchdogProcess::class . "::run($this->pid);";
        $this->process = SecondProcess::start(['-n', '-r', $code, __DIR__ . '/WatchdogProcess.php']);
        if ($this->process !== null) {
            stream_set_blocking($this->process->input, false);
            pcntl_signal(SIGURG, $this->ringIfOverdue(...), false);
        }
    }

    /** A job that has set a handler or an alarm of its own keeps them. */
    private function ringIfOverdue(int $signal, mixed $details): void
    {
        $handler = pcntl_signal_get_handler(SIGALRM);
        if (Clock::now() < $this->dueAt || $handler !== $this->handler || !is_callable($handler)) {
            return;
        }

        $left = pcntl_alarm(0);
        pcntl_alarm($left);
        $this->follow($left);

        if ($left === 0) {
            $handler(SIGALRM, $details);
        }
    }
}
