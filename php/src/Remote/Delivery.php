<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;
use Pogod\Http\Api;
use Pogod\Http\Clock;
use Pogod\Http\RunningJob;
use Pogod\Node\Answer;
use Pogod\Node\Code;
use ValueError;

/**
 * One attempt of a remote worker. It makes the calls of Lease, and answers as the native functions do.
 *
 * @internal
 */
final class Delivery implements RunningJob
{
    /** The node keeps no more. */
    private const MOST_REASON_BYTES = 8 << 10;

    /** The lease of a job without a time-out. */
    private const YEAR = 365 * 86400;

    /** Seconds for which a node that has answered counts as reachable. */
    private const HEARD_FOR = 1.0;

    public readonly string $queue;
    public readonly string $id;

    public readonly Cluster $cluster;
    public readonly Locks $locks;

    private readonly string $origin;
    private readonly float $timeout;
    private readonly Deadline $deadline;
    private ?Verdict $verdict = null;

    /** @var array{output?: string} what a release or a fail sends as the attempt's output */
    private array $output = [];

    /** When it was accepted, or awaitNode() last had an answer. */
    private float $heardAt;

    /** @param array<string, mixed> $message the answer to its accept */
    public function __construct(private readonly Poller $poller, array $message)
    {
        $this->queue = $message['queue'];
        $this->id = $message['id'];
        $this->origin = "job $this->queue {$message['job']} " . ($message['name'] ?? '');
        $this->cluster = $poller->cluster;
        $this->timeout = $message['timeout'] ?: self::YEAR;
        $this->deadline = new Deadline($this->timeout);
        $this->locks = new Locks($this->cluster, $this->deadline, $message['job'], $this->id);
        $this->heardAt = Clock::now();
    }

    public function origin(): string
    {
        return $this->origin;
    }

    public function setOutput(string $line): void
    {
        $this->output = ['output' => self::cut($line) . "\n"];
    }

    /** Any answer to a touch shows that a leader takes changes, also after the lease has ended. */
    public function awaitNode(): void
    {
        if (Clock::now() - $this->heardAt < self::HEARD_FOR) {
            return;
        }

        $touch = fn (): Reply => $this->cluster->insist($this->path('touch'), ['timeout' => 0.001]);
        Alarm::suspendDuring($touch, $this->makeUpFor(...));
        $this->heardAt = Clock::now();
    }

    /**
     * @param 'ack'|'release'|'fail'|'postpone' $verb
     * @param array<string, mixed>              $members
     *
     * @return int a Code
     */
    public function settle(string $verb, array $members = []): int
    {
        if (($members['payload'] ?? null) === '') {
            throw new ValueError('the payload must not be empty');
        }
        if (preg_match('//u', $members['payload'] ?? '') !== 1) {
            return Code::FAILED;
        }
        if (isset($members['reason'])) {
            $members['reason'] = self::cut($members['reason']);
        }
        if ($verb === 'release' || $verb === 'fail') {
            $members += $this->output;
        }

        return Alarm::suspendDuring(
            fn (): Answer => $this->decide(new Verdict($verb, $members), $this->poller->settle(...)),
            $this->makeUpFor(...),
        )->code;
    }

    /**
     * @param 'sleep'|'wait'       $verb
     * @param array<string, mixed> $members
     */
    public function suspend(string $verb, array $members): Answer
    {
        return Alarm::suspendDuring(
            fn (): Answer => $this->decide(new Verdict($verb, $members), $this->cluster->insist(...)),
            $this->makeUpFor(...),
        );
    }

    /** @param int $seconds 0: the job's whole time-out */
    public function touch(int $seconds): int
    {
        $timeout = $seconds ?: $this->timeout; // the node does not remember the one of the accept

        return Alarm::suspendDuring(function () use ($timeout): int {
            $start = Clock::now();
            $answer = $this->cluster->insist($this->path('touch'), ['timeout' => $timeout])->answer;
            if ($answer->isAccepted()) {
                $this->deadline->allow($timeout - (Clock::now() - $start)); // makeUpFor() adds a pause
                Alarm::allow($timeout);
            }

            return $answer->code;
        }, $this->makeUpFor(...));
    }

    /**
     * Is touch() for a timer that interrupts the handler, which must not stand still in an outage.
     *
     * @return int|null a Code. Null: no node answers. The lease outlasts that, and the timer tries again.
     */
    public function keepAlive(): ?int
    {
        $reply = $this->cluster->call($this->path('touch'), ['timeout' => $this->timeout], patience: 0.0);
        if ($reply->answer->isAccepted()) {
            $this->deadline->allow($this->timeout);
        }

        return $reply->isFinal ? $reply->answer->code : null;
    }

    public function steps(): Answer
    {
        return $this->callSteps(null);
    }

    /** @param list<array<string, mixed>> $pushes */
    public function keepStep(string $name, string $result, array $pushes): Answer
    {
        return $this->callSteps(['name' => $name, 'result' => $result, 'pushes' => $pushes]);
    }

    /** Whether its handler may still be at work: it has given no verdict, and its lease has not run out. */
    public function isUnsettled(): bool
    {
        return $this->verdict === null && $this->deadline->leftWithGrace() > 0;
    }

    /** Whether it has a verdict that no node has answered. */
    public function isOwed(): bool
    {
        return $this->verdict !== null && $this->verdict->result === null;
    }

    /** Why no node has answered its verdict. */
    public function obstacle(): string
    {
        return $this->verdict->obstacle ?? '';
    }

    /** Ends it for a handler that has gone: sends the verdict that is owed, or else releases the job. */
    public function end(string $cause, string $reason, float $patience): void
    {
        $until = Clock::now() + $patience;
        $call = fn (string $path, array $members): Reply
            => $this->cluster->call($path, $members, max(0.0, $until - Clock::now()));
        $this->locks->free();

        try {
            if ($this->isOwed()) {
                $this->decide($this->verdict, $call);
            }
        } catch (ValueError $e) {
            $reason = $e->getMessage();
        }
        if ($this->verdict === null) {
            $members = ['cause' => $cause, 'reason' => self::cut($reason)] + $this->output;
            $this->decide(new Verdict('release', $members), $call);
        }
    }

    /** @param Closure(string, array<string, mixed>): Reply $call */
    private function decide(Verdict $asked, Closure $call): Answer
    {
        $this->verdict ??= $asked;
        $verdict = $this->verdict;
        if ($verdict->verb !== $asked->verb) {
            return new Answer(Code::FAILED, 'the delivery was settled in another way', ['not_held' => true]);
        }

        if ($verdict->result !== null) {
            return $verdict->result;
        }

        $this->locks->untie();
        try {
            $answer = $verdict->send(fn (array $members): Reply => $call($this->path($verdict->verb), $members));
        } catch (ValueError $e) {
            $this->withdrawVerdict();

            throw $e;
        }
        if ($verdict->isVoid()) {
            $this->withdrawVerdict();
        }
        if ($verdict->foundNoLease && (!$answer->isAccepted() || $this->deadline->leftWithGrace() <= 0)) {
            error_log("pogod: the $verdict->verb of delivery $this->id of queue $this->queue has found its lease gone. "
                . 'If that has timed out or was freed, the job may run again, or have failed.');
        }

        return $answer;
    }

    private function withdrawVerdict(): void
    {
        $this->verdict = null;
        $this->locks->tieNewOnesTo($this->id);
    }

    /** @param array<string, mixed>|null $members */
    private function callSteps(?array $members): Answer
    {
        $call = fn (): Answer => $this->cluster->insist($this->path('steps'), $members)->answer;

        return Alarm::suspendDuring($call, $this->makeUpFor(...));
    }

    /**
     * Gives the job the time of a pause back, if its lease can last that much longer. If only this worker was cut off,
     * another may have the job by now.
     *
     * @return float the seconds that it has left
     */
    private function makeUpFor(float $pause): float
    {
        $left = $this->deadline->left() + $pause;
        if ($left <= 0) {
            return 0.0;
        }

        if ($this->verdict === null) {
            $touched = $this->cluster->insist($this->path('touch'), ['timeout' => ceil($left)])->answer;
            if (!$touched->isAccepted()) {
                return 0.0;
            }
        }
        $this->deadline->allow($left);

        return $left;
    }

    private function path(string $verb): string
    {
        return 'queues/' . Api::segment($this->queue) . '/deliveries/' . Api::segment($this->id) . "/$verb";
    }

    /** A reason may be any bytes, and a request carries only UTF-8. */
    private static function cut(string $text): string
    {
        return json_decode(json_encode(substr($text, 0, self::MOST_REASON_BYTES + 3), JSON_INVALID_UTF8_SUBSTITUTE));
    }
}
