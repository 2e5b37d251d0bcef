<?php

declare(strict_types=1);

namespace Pogod\Native;

use Pogod\Answers\Answer;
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
class NativeLease implements Lease
{
    final public function __construct(private readonly string $queue, private readonly string $id)
    {
    }

    /** @param string $json a native function's delivery, or that there is none */
    public static function deliver(string $json): ?Delivery
    {
        $message = json_decode($json, true);

        return $message ? new Delivery($message, new Attempt(new static($message['queue'], $message['id']))) : null;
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

        $call = fn (): Answer => Answer::decode(pogo_queue_report($this->queue, $this->id, $members));
        if (!isset($members['result'])) {
            return $call();
        }

        do { // a large one may find the node's memory in use; the attempt's time-out ends that
            $answer = $call();
        } while ($answer->says('not_accepted') && $answer->isWorthRepeating());

        return $answer;
    }

    protected function send(Outcome $outcome): int
    {
        return match ($outcome->verb) {
            'ack' => $outcome->mayLag
                ? pogo_queue_ack_async($this->queue, $this->id)
                : pogo_queue_ack($this->queue, $this->id),
            'release' => isset($outcome->members['delay']) ? $this->release(...$outcome->members) : Code::ACCEPTED,
            'fail' => $this->fail(...$outcome->members),
            'postpone' => $this->postpone(...$outcome->members),
        };
    }

    private function release(int|float $delay, ?string $payload = null, string $reason = ''): int
    {
        if ($payload !== null) {
            return pogo_queue_release_as($this->queue, $this->id, $payload, $delay, $reason);
        }

        return $reason !== '' && Extension::releasesWithReason()
            ? pogo_queue_release($this->queue, $this->id, (int) $delay, $reason)
            : pogo_queue_release($this->queue, $this->id, (int) $delay);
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
