<?php

declare(strict_types=1);

namespace Pogod\Pushes;

use Fiber;
use Pogod\FailedPush;
use Pogod\Node\Answer;
use Pogod\Node\Code;
use Pogod\Node\Collector;
use Pogod\PushesFailed;
use Throwable;

/**
 * Holds the pushes of a call of together(), and sends them in few commits.
 *
 * A block belongs to its fiber and its process. Nobody else would wait for its end, so their pushes go at once.
 *
 * @internal
 */
final class Block
{
    /** @var array<int, self> the innermost block of each fiber; PHP 8.4 would clear weak references at a fatal error */
    private static array $open = [];

    private static bool $endsAtShutdown = false;

    private readonly int|false $pid;
    private bool $holds = true;

    /** @var list<array{Sender, list<Push>, list<int>}> the pushes that wait and since when, in runs of one sender */
    private array $runs = [];

    private int $heldJobs = 0;
    private int $heldBytes = 0;

    private int $sent = 0;
    private int $failed = 0;

    /** @var list<FailedPush> */
    private array $failures = [];

    /** The first that Push::$then has thrown. */
    private ?Throwable $error = null;

    /** @param self|null $outer it sends its pushes only when they would be overtaken */
    private function __construct(private readonly ?self $outer)
    {
        $this->pid = getmypid();
    }

    /**
     * @template T
     *
     * @param callable(): T $work
     *
     * @return T
     *
     * @throws PushesFailed
     */
    public static function run(callable $work): mixed
    {
        self::endAtShutdown();

        $fiber = self::fiber();
        $block = new self(self::current());
        self::$open[$fiber] = $block;
        $atExit = new WhenFreed(static function () use ($block, $fiber): void {
            $block->leave($fiber);
            $block->endUnseen();
        });

        try {
            return $work();
        } finally {
            $atExit->cancel();
            $block->leave($fiber);
            $block->end();
        }
    }

    /** Whether hold() may be called. A step holds its pushes itself, and keeps them with its result. */
    public static function isOpen(): bool
    {
        return self::current()?->holds && !Collector::isActive();
    }

    public static function hold(Sender $sender, Push $push): void
    {
        $block = self::current();
        $block->outer?->sendWithOuter();

        if ($block->runs === [] || end($block->runs)[0] !== $sender) {
            $block->runs[] = [$sender, [], []];
        }
        $last = array_key_last($block->runs);
        $block->runs[$last][1][] = $push->succeeding();
        $block->runs[$last][2][] = hrtime(true);

        $block->heldJobs++;
        $block->heldBytes += strlen($push->payload);
        if ($block->heldJobs >= Portion::MOST_JOBS || $block->heldBytes >= Portion::MOST_BYTES) {
            $block->send();
        }
    }

    /** Sends what is held, for a call that must not overtake it. A failure is still thrown at the block's end. */
    public static function flush(): void
    {
        self::current()?->sendWithOuter();
    }

    /** Sends what is held, and holds nothing more. It is for a script that may be killed before its block ends. */
    public static function stopHolding(): void
    {
        $block = self::current();
        if ($block) {
            $block->holds = false;
            $block->sendWithOuter();
        }
    }

    private static function current(): ?self
    {
        $block = self::$open === [] ? null : self::$open[self::fiber()] ?? null;

        return $block && $block->pid === getmypid() ? $block : null;
    }

    private static function fiber(): int
    {
        $fiber = Fiber::getCurrent();

        return $fiber ? spl_object_id($fiber) : 0;
    }

    /** A fatal error runs neither finally nor a destructor. */
    private static function endAtShutdown(): void
    {
        if (self::$endsAtShutdown) {
            return;
        }

        self::$endsAtShutdown = true;
        register_shutdown_function(static function (): void {
            foreach (self::$open as $block) {
                for (; $block !== null; $block = $block->outer) {
                    $block->endUnseen();
                }
            }
        });
    }

    private function leave(int $fiber): void
    {
        unset(self::$open[$fiber]);
        if ($this->outer) {
            self::$open[$fiber] = $this->outer;
        }
    }

    private function sendWithOuter(): void
    {
        $this->outer?->sendWithOuter();
        $this->send();
    }

    /** Ends a block whose caller is gone. */
    private function endUnseen(): void
    {
        try {
            $this->end();
        } catch (Throwable $e) {
            error_log($e->getMessage());
        }
    }

    private function end(): void
    {
        $this->holds = false;
        if ($this->pid !== getmypid()) {
            return;
        }

        try {
            $this->send();
        } finally {
            $this->throwFailures();
        }
    }

    private function throwFailures(): void
    {
        $error = $this->failed > 0 ? new PushesFailed($this->failures, $this->failed, $this->sent) : $this->error;
        $this->failed = 0;
        $this->error = null;
        if ($error) {
            throw $error;
        }
    }

    private function send(): void
    {
        $runs = $this->runs;
        $this->runs = [];
        $this->heldJobs = 0;
        $this->heldBytes = 0;

        // All are sent first, because what takes an answer may push again.
        $answers = [];
        try {
            foreach ($runs as $run) {
                $answers[] = self::sendRun(...$run);
            }
        } finally {
            // The handler of a signal may throw anywhere. Whoever catches that does not know of the held pushes.
            $unknown = new Answer(Code::FAILED, 'an exception came while it was sent: the outcome is unknown');
            foreach ($runs as $i => [, $pushes]) {
                array_map($this->take(...), $pushes, $answers[$i] ?? array_fill(0, count($pushes), $unknown));
            }
        }
    }

    /**
     * A step that has begun meanwhile must not get these pushes.
     *
     * @param non-empty-list<Push> $pushes
     * @param non-empty-list<int>  $heldSince
     *
     * @return non-empty-list<Answer>
     */
    private static function sendRun(Sender $sender, array $pushes, array $heldSince): array
    {
        $now = hrtime(true);
        $due = static fn (Push $push, int $since): Push => $push->after(($now - $since) / 1e9);
        $pushes = array_map($due, $pushes, $heldSince);

        return Collector::bypass(static fn (): array => Succession::send($sender, $pushes));
    }

    private function take(Push $push, Answer $answer): void
    {
        if (!$answer->isAccepted()) {
            $this->failed++;
            if ($this->failed <= PushesFailed::MOST_LISTED) {
                $this->failures[] = new FailedPush(
                    $this->sent,
                    $push->queue,
                    $push->payload,
                    $push->options,
                    $answer->code,
                    $answer->message,
                );
            }
        }
        $this->sent++;

        if ($answer->isDuplicate) {
            Dropped::asDuplicate($push, $answer->id);
        }

        try {
            $push->then?->__invoke($answer);
        } catch (Throwable $e) {
            $this->error ??= $e;
        }
    }
}
