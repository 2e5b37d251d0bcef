<?php

declare(strict_types=1);

namespace Pogod\Native;

use Pogod\Answers\Answer;
use Pogod\Answers\Clock;
use Pogod\Answers\Code;
use Pogod\Attempts\Attempt;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Lease;
use Pogod\Attempts\Outcome;

/**
 * The lease of a worker that has pogo.so. While its node runs, that repeats an outcome until the cluster takes it.
 *
 * @internal
 */
final class NativeLease implements Lease
{
    /** Seconds. */
    private const AWAITS_NODE = 15;

    /** @var array<string, mixed> what a node keeps only in memory, and is told again before the outcome */
    private array $lastReport = [];

    private bool $isResultUntold = false;

    /** @param bool $outlivesNode its script goes on while the node restarts, so its outcome waits for the node */
    public function __construct(
        private readonly string $queue,
        private readonly string $id,
        private readonly bool $outlivesNode = false,
    ) {
    }

    /** @param string $json a native function's delivery, or that there is none */
    public static function deliver(string $json, bool $outlivesNode = false): ?Delivery
    {
        $message = json_decode($json, true);

        return $message
            ? new Delivery($message, new Attempt(new self($message['queue'], $message['id'], $outlivesNode)))
            : null;
    }

    public function settle(Outcome $outcome, ?float $patience): Answer
    {
        if ($outcome->suspends()) {
            // An Outcome has one of these verbs, and the members for it.
            // @mago-expect analysis:too-few-arguments(3),match-not-exhaustive
            $answer = Answer::patiently(fn (): Answer => $this->suspend($outcome->verb, ...$outcome->members));

            return $answer->isWorthRepeating() ? Answer::owed($answer->message) : $answer;
        }

        $code = $this->send($outcome);
        if ($this->outlivesNode && ($code === Code::UNAVAILABLE || $code === Code::FAILED)) {
            // It also fails if the node dies during the call.
            $code = $this->sendToNextNode($outcome);
        }

        $isOwed = $code === Code::UNAVAILABLE || ($code === Code::FAILED && !$outcome->isBinary());

        return $isOwed ? Answer::owed('', $code) : new Answer($code);
    }

    public function touch(int $seconds = 0): int
    {
        return pogo_queue_touch($this->queue, $this->id, $seconds);
    }

    public function keepAlive(): int
    {
        return $this->touch();
    }

    public function steps(): Answer
    {
        return Answer::decode(pogo_queue_steps($this->queue, $this->id));
    }

    public function keepStep(string $name, string $result, array $pushes): Answer
    {
        return Answer::decode(pogo_queue_step($this->queue, $this->id, $name, $result, $pushes));
    }

    public function children(string $name): Answer
    {
        return Answer::decode(pogo_queue_children($this->queue, $this->id, $name));
    }

    public function pushChildren(string $name, array $pushes): Answer
    {
        return Answer::decode(pogo_queue_push_children($this->queue, $this->id, $name, $pushes));
    }

    public function jobId(): string
    {
        return explode(':', $this->id)[0];
    }

    public function report(array $members, bool $isUrgent): Answer
    {
        if (!Extension::isOfPogod()) { // as for a Job that a unit test has made
            return new Answer(Code::UNAVAILABLE, 'this PHP has no pogo.so');
        }

        $answer = $this->tell($members);
        if (!$this->outlivesNode || !isset($members['result']) && !isset($members['failed_step'])) {
            return $answer;
        }

        $this->lastReport = $members + $this->lastReport;
        $this->isResultUntold = isset($members['result']) ? !$answer->isAccepted() : $this->isResultUntold;

        return $answer->code === Code::UNAVAILABLE ? new Answer(Code::ACCEPTED) : $answer;
    }

    /** @param array<string, mixed> $members */
    private function tell(array $members): Answer
    {
        $call = fn (): Answer => Answer::decode(pogo_queue_report($this->queue, $this->id, $members));
        if (!isset($members['result'])) {
            return $call();
        }

        do { // a large one may find the node's memory in use; the attempt's time-out ends that
            $answer = $call();
        } while ($answer->says('not_accepted') && $answer->isWorthRepeating());
        $this->isResultUntold = !$answer->isAccepted() && $this->isResultUntold;

        return $answer;
    }

    private function send(Outcome $outcome): int
    {
        if ($this->lastReport !== [] && !$this->tell($this->lastReport)->isAccepted()) {
            $this->touch(1); // a node that has just started knows the lease only after its first commit
            $told = $this->tell($this->lastReport);
            if ($this->isResultUntold && $outcome->verb === 'ack') { // the extension knows only of a told one
                return $told->code;
            }
        }

        return match ($outcome->verb) {
            'ack' => $outcome->mayLag
                ? pogo_queue_ack_async($this->queue, $this->id)
                : pogo_queue_ack($this->queue, $this->id),
            'release' => isset($outcome->members['delay']) ? $this->release(...$outcome->members) : Code::ACCEPTED,
            'fail' => $this->fail(...$outcome->members),
            'postpone' => $this->postpone(...$outcome->members),
        };
    }

    /** A node that has been away owes nothing, so the script repeats the outcome until the cluster has decided. */
    private function sendToNextNode(Outcome $outcome): int
    {
        $end = Clock::now() + self::AWAITS_NODE;
        $code = $this->send($outcome);
        if ($code !== Code::UNAVAILABLE) {
            return $code;
        }

        do {
            usleep(100_000);
            $code = $this->send($outcome);
            $isOpen = $code === Code::UNAVAILABLE || $code === Code::FAILED && $this->steps()->isWorthRepeating();
        } while ($isOpen && Clock::now() < $end);

        return $code;
    }

    private function release(int|float $delay, ?string $payload = null, string $reason = ''): int
    {
        // @mago-expect analysis:possibly-invalid-argument without a payload, the delay is an int
        return $payload === null
            ? pogo_queue_release($this->queue, $this->id, $delay)
            : pogo_queue_release_as($this->queue, $this->id, $payload, $delay, $reason);
    }

    private function fail(?string $payload, string $reason): int
    {
        return $payload === null
            ? pogo_queue_fail($this->queue, $this->id, $reason)
            : pogo_queue_fail_as($this->queue, $this->id, $payload, $reason);
    }

    private function postpone(float $delay, ?string $hold): int
    {
        return pogo_queue_postpone($this->queue, $this->id, $delay, $hold ?? '');
    }

    private function suspend(string $verb, string $name, ?float $delay = null, ?float $timeout = null): Answer
    {
        // Only these verbs suspend, and a sleep has a delay.
        // @mago-expect analysis:match-not-exhaustive,possibly-null-argument
        return Answer::decode(match ($verb) {
            'sleep' => pogo_queue_sleep($this->queue, $this->id, $name, $delay),
            'wait' => pogo_queue_wait_for($this->queue, $this->id, $name, $timeout),
            'join' => pogo_queue_join($this->queue, $this->id, $name, $timeout),
        });
    }
}
