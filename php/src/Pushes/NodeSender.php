<?php

declare(strict_types=1);

namespace Pogod\Pushes;

use Closure;
use Pogod\Node\Answer;
use Pogod\Node\Code;
use Pogod\Node\Collector;
use Pogod\Node\Gateway;

/**
 * Sends pushes straight to the node, in few commits.
 *
 * @internal
 */
final class NodeSender implements Sender
{
    /** @var array{Gateway, self}|null */
    private static ?array $last = null;

    /**
     * @param Closure(list<array<string, mixed>>): string $pushEach stands for pogo_queue_push_each
     * @param Closure(Push): string                       $pushOne  stands for pogo_queue_push_with
     */
    public function __construct(private readonly Closure $pushEach, private readonly Closure $pushOne)
    {
    }

    /** Pushes that follow each other share a commit only if they have the same sender. */
    public static function of(Gateway $node): self
    {
        if (self::$last === null || !self::$last[0]->isSameAs($node)) {
            self::$last = [$node, new self(
                static fn (array $entries): string => $node->call('queue_push_each', $entries),
                static fn (Push $push): string => $node->push($push->queue, $push->payload, $push->options),
            )];
        }

        return self::$last[1];
    }

    /**
     * Pushes one job past together(), after those that it holds, and answers as pogo_queue_push_with.
     *
     * @param array<string, mixed> $options
     */
    public static function pushNow(Gateway $node, string $queue, string $payload, array $options): string
    {
        if (Collector::isActive()) {
            return $node->push($queue, $payload, $options);
        }

        Block::flush();
        $asSuccessor = Succession::complete($queue, $options);

        return ($asSuccessor === $options ? null : $node->pushUnlessOlder($queue, $payload, $asSuccessor))
            ?? $node->push($queue, $payload, $options);
    }

    public function send(array $pushes): array
    {
        $answers = [];
        while (count($answers) < count($pushes)) {
            $rest = array_slice($pushes, count($answers));
            $some = @Portion::send($rest, $this->pushEach); // an older node warns
            if ($some[0]->code === Code::UNAVAILABLE) {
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
            $last = $last?->code === Code::UNAVAILABLE ? $last : $this->sendOne($push);
            $answers[] = $last;
        }

        return $answers;
    }

    private function sendOne(Push $push): Answer
    {
        return Answer::to(fn (): string => ($this->pushOne)($push));
    }
}
