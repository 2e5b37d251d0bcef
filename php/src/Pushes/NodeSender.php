<?php

declare(strict_types=1);

namespace Pogod\Pushes;

use Closure;
use ValueError;

/**
 * Sends pushes straight to the node, in few commits.
 *
 * @internal
 */
final class NodeSender implements Sender
{
    /**
     * @param Closure(list<array<string, mixed>>): string $pushEach stands for pogo_queue_push_each
     * @param Closure(Push): string                       $pushOne  stands for pogo_queue_push_with
     */
    public function __construct(private readonly Closure $pushEach, private readonly Closure $pushOne)
    {
    }

    public function send(array $pushes): array
    {
        $answers = [];
        while (count($answers) < count($pushes)) {
            $rest = array_slice($pushes, count($answers));
            $some = @Portion::send($rest, $this->pushEach); // an older node warns
            if ($some[0]->code === Answer::UNAVAILABLE) {
                return [...$answers, ...$this->sendOneByOne($rest)];
            }
            array_push($answers, ...$some);
        }

        return $answers;
    }

    /**
     * For a node that is too old for several pushes in a call. One that is away is asked only once more.
     *
     * @param list<Push> $pushes
     *
     * @return list<Answer>
     */
    private function sendOneByOne(array $pushes): array
    {
        $answers = [];
        $last = null;
        foreach ($pushes as $push) {
            $last = $last?->code === Answer::UNAVAILABLE ? $last : $this->sendOne($push);
            $answers[] = $last;
        }

        return $answers;
    }

    private function sendOne(Push $push): Answer
    {
        try {
            return Answer::of(json_decode(($this->pushOne)($push), true, flags: JSON_THROW_ON_ERROR));
        } catch (ValueError $e) {
            return Answer::invalid($e->getMessage());
        }
    }
}
