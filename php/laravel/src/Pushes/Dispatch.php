<?php

declare(strict_types=1);

namespace Pogod\Laravel\Pushes;

use Closure;
use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Laravel\Node;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Unique\DispatchLock;
use Pogod\Pushes\Push;

/**
 * A job on its way to the node, with its lock and Laravel's events.
 *
 * @internal
 */
final class Dispatch
{
    /**
     * @param array<string, mixed>  $options  of its push, without a unique key
     * @param string|null           $key      its signalKey()
     * @param Closure(): void       $queueing raises JobQueueing
     * @param Closure(string): void $queued   raises JobQueued with an id
     */
    public function __construct(
        public readonly string $queue,
        public readonly string $payload,
        public readonly array $options,
        public readonly ?string $key,
        public readonly DispatchLock $lock,
        public readonly Timing $timing,
        public readonly Closure $queueing,
        public readonly Closure $queued,
    ) {
    }

    /** The id that a dispatch returns for the answer to its push. It throws a refusal. */
    public static function idOf(Push $push, Answer $answer): string
    {
        if ($answer->isDuplicate) {
            DroppedJob::atDispatch($push, $answer->id);
        }

        return $answer->isAccepted() ? $answer->id : throw Node::refusal($push, $answer);
    }

    public function push(): Push
    {
        $options = $this->options + array_filter(['unique_key' => $this->key ?? $this->lock->standby()?->key()]);
        $options += $this->lock->carried()?->begin() ?? [];

        return new Push($this->queue, $this->payload, $options, $this->settle(...), $this->withoutLock(...));
    }

    public function name(): string
    {
        return $this->options['name'] ?? 'A job';
    }

    /** Takes the answer to its push. */
    public function settle(Answer $answer): void
    {
        $this->lock->settle($answer, hasKey: $this->key !== null);

        // Laravel raises no event for a job whose lock is taken.
        if ($answer->isAccepted() && !($answer->isDuplicate && $this->lock->carried())) {
            ($this->queued)($answer->id);
        }
    }

    public function refusal(Answer $answer): PogodException
    {
        return Node::refusal($this->push(), $answer);
    }

    /** What is left of a push that could not take its lock. */
    private function withoutLock(Push $push): Push|Answer
    {
        try {
            if (!$this->lock->takeAfterAll()) {
                return new Answer(Code::ACCEPTED, fields: ['duplicate' => true]);
            }
        } catch (PogodException $e) {
            return Answer::behind($e);
        }

        $standby = $this->lock->standby();
        $options = array_diff_key($push->options, ['lock' => true]) + array_filter(['unique_key' => $standby?->key()]);

        return new Push($push->queue, $standby?->addTo($push->payload) ?? $push->payload, $options);
    }
}
