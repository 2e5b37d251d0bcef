<?php

declare(strict_types=1);

namespace Pogod\Outbox;

use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Pushes\Push;
use Pogod\Pushes\Sender;
use Throwable;

/**
 * Makes the pushes outside a transaction. They go straight to the node, and become rows only if that is away.
 *
 * Each has the key that its row would get. So a push whose answer was lost is not made twice.
 *
 * @internal
 */
final class DirectSender implements Sender
{
    /** How many calls in a row may decide nothing, because a new round has begun. */
    private const MOST_REPEATS = 5;

    public function __construct(
        private readonly Database $database,
        private readonly OutboxCalls $node,
        private readonly ThrottledErrorLog $complaints,
    ) {
    }

    public function send(array $pushes): array
    {
        $keys = new RowKeys();
        $open = [];
        foreach ($pushes as $push) {
            $open[$keys->next()] = $push;
        }

        $answers = array_fill_keys(array_keys($open), null);
        try {
            foreach ($this->pushAll($open) as $key => $answer) {
                $answers[$key] = $open[$key]->resolve($answer, $this);
                unset($open[$key]);
            }
        } catch (NodeAway $away) {
            $answers = array_replace($answers, $this->store($open, $away));
        }

        // @mago-expect analysis:invalid-return-statement each push has got its answer
        return array_values($answers);
    }

    public function joins(Sender $other): bool
    {
        return $other === $this;
    }

    /**
     * @param array<string, Push> $open by their keys
     *
     * @return iterable<string, Answer> those that the node has decided
     *
     * @throws NodeAway
     */
    private function pushAll(array $open): iterable
    {
        for ($repeats = 0; $open !== [];) {
            $answers = $this->node->push($this->node->look()['round'], $open);
            $decided = array_filter($answers, static fn (Answer $answer): bool => $answer->isDecided());
            yield from $decided;

            $repeats = $decided === [] ? $repeats + 1 : 0;
            foreach (array_diff_key($answers, $decided) as $answer) {
                if ($answer->code !== Code::UNMET || $repeats > self::MOST_REPEATS) {
                    throw new NodeAway($answer->message, $answer->code);
                }
            }
            $open = array_diff_key($open, $decided);
        }
    }

    /**
     * @param array<string, Push> $pushes by their keys
     *
     * @return array<string, Answer>
     */
    private function store(array $pushes, NodeAway $away): array
    {
        $faults = array_filter(array_map((new Table($this->database))->faultOf(...), $pushes));
        $storable = array_diff_key($pushes, $faults);

        return $faults + array_fill_keys(array_keys($storable), $this->insert($storable, $away));
    }

    /** @param array<string, Push> $pushes by their keys */
    private function insert(array $pushes, NodeAway $away): Answer
    {
        // These pushes were held from before the transaction, so its rollback must not take them along.
        if ($this->database->inTransaction()) {
            return new Answer(Code::FAILED, "$away->why, and the outbox is within another transaction");
        }

        try {
            (new Table($this->database))->insert($pushes);
        } catch (Throwable $e) {
            $this->complaints->add($e);

            return new Answer(Code::FAILED, "$away->why, and the outbox's table cannot be written: " . $e::class);
        }
        $this->complaints->add($away);

        return Answer::later();
    }
}
