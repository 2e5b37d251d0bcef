<?php

declare(strict_types=1);

namespace Pogod\Scopes;

use Fiber;
use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Attempts\WhenFreed;
use Pogod\FailedPush;
use Pogod\Pushes\Dropped;
use Pogod\Pushes\Portion;
use Pogod\Pushes\Push;
use Pogod\Pushes\Sender;
use Pogod\PushesFailed;
use Throwable;

/**
 * Holds the pushes of a call of together(), and sends them in few commits. It is always kept, but the node may refuse
 * any of its pushes. So each gets its own answer.
 *
 * A block belongs to its fiber and its process. Nobody else would wait for its end, so their pushes go at once.
 *
 * @internal
 */
final class BlockScope extends Scope
{
    private readonly int $fiber;
    private bool $holds = true;

    /** @var list<array{Sender, list<Push>}> the pushes that wait, in runs of one sender */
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
        parent::__construct();
        $this->fiber = self::fiber();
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
        $block = new self(Scopes::block());
        Scopes::open($block);
        $atExit = new WhenFreed($block->abandon(...));

        try {
            return $work();
        } finally {
            $atExit->cancel();
            $block->keep();
        }
    }

    public function hold(Sender $sender, Push $push): Answer
    {
        $this->outer?->flush();

        if ($this->runs === [] || !$sender->joins(end($this->runs)[0])) {
            $this->runs[] = [$sender, []];
        }
        $this->runs[array_key_last($this->runs)][1][] = $push->succeeding();

        $this->heldJobs++;
        $this->heldBytes += strlen($push->payload);
        if ($this->heldJobs >= Portion::MOST_JOBS || $this->heldBytes >= Portion::MOST_BYTES) {
            $this->send();
        }

        return Answer::held();
    }

    /** @throws PushesFailed */
    public function keep(): void
    {
        parent::keep();
        if (!$this->isOwn()) {
            return;
        }

        try {
            $this->send();
        } finally {
            $this->throwFailures();
        }
    }

    public function abandon(): void
    {
        try {
            $this->keep();
        } catch (Throwable $e) {
            error_log($e->getMessage());
        }
    }

    public function isOfThisFiber(): bool
    {
        return $this->fiber === self::fiber() && $this->isOwn();
    }

    public function holds(): bool
    {
        return $this->holds;
    }

    public function stopHolding(): void
    {
        $this->holds = false;
        $this->flush();
    }

    public function flush(): void
    {
        $this->outer?->flush();
        $this->send();
    }

    private static function fiber(): int
    {
        $fiber = Fiber::getCurrent();

        return $fiber ? spl_object_id($fiber) : 0;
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

    /** A step that has begun meanwhile must not get these pushes. */
    private function send(): void
    {
        $runs = $this->runs;
        $this->runs = [];
        $this->heldJobs = 0;
        $this->heldBytes = 0;

        Scopes::outsideStep(fn () => $this->sendRuns($runs));
    }

    /** @param list<array{Sender, list<Push>}> $runs */
    private function sendRuns(array $runs): void
    {
        // All are sent first, because what takes an answer may push again.
        $answers = [];
        try {
            foreach ($runs as [$sender, $pushes]) {
                $answers[] = $sender->send(array_map(static fn (Push $one): Push => $one->now(), $pushes));
            }
        } finally {
            // The handler of a signal may throw anywhere. Whoever catches that does not know of the held pushes.
            $unknown = new Answer(Code::FAILED, 'an exception came while it was sent: the outcome is unknown');
            foreach ($runs as $i => [, $pushes]) {
                array_map($this->take(...), $pushes, $answers[$i] ?? array_fill(0, count($pushes), $unknown));
            }
        }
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
