<?php

declare(strict_types=1);

namespace Pogod\Pushes;

use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Node\Gateway;
use Pogod\Scopes\Scopes;

/**
 * Sends pushes straight to the node.
 *
 * @internal
 */
final class NodeSender implements Sender
{
    public function __construct(private readonly Gateway $node)
    {
    }

    /** Gives a push to the step or the block that is open, or else makes it. */
    public function push(Push $push): Answer
    {
        return Scopes::holder()?->hold($this, $push) ?? $this->pushNow($push);
    }

    /** Is push() for one that no block may hold. */
    public function pushPastBlock(Push $push): Answer
    {
        return Scopes::step()?->hold($this, $push) ?? $this->pushNow($push);
    }

    /**
     * Is pushPastBlock() for all jobs or none.
     *
     * @param list<string>         $payloads
     * @param array<string, mixed> $options
     */
    public function pushMany(string $queue, array $payloads, array $options): Answer
    {
        Scopes::flush();

        return Scopes::step()?->holdMany($queue, $payloads, $options)
            ?? $this->node->pushMany($queue, $payloads, $options);
    }

    public function send(array $pushes): array
    {
        $answers = [];
        while (count($answers) < count($pushes)) {
            $rest = array_slice($pushes, count($answers));
            $some = Portion::send($rest, $this->node->pushEach(...));
            $isAway = $some[0]->code === Code::UNAVAILABLE; // each further portion would wait for it again
            array_push($answers, ...$isAway ? array_pad($some, count($rest), $some[0]) : $some);
        }

        return array_map(fn (Push $push, Answer $answer): Answer => $push->resolve($answer, $this), $pushes, $answers);
    }

    public function joins(Sender $other): bool
    {
        return $other instanceof self && $other->node->isSameAs($this->node);
    }

    private function pushNow(Push $push): Answer
    {
        Scopes::flush();
        $answer = $this->node->push($push->queue, $push->payload, $push->succeeding()->options);

        return $push->resolve($answer, $this);
    }
}
