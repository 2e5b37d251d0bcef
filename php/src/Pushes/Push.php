<?php

declare(strict_types=1);

namespace Pogod\Pushes;

use Closure;
use Pogod\Answers\Answer;
use Pogod\Answers\Clock;
use Pogod\Answers\Code;
use Pogod\Answers\Limits;

/**
 * The arguments of a push.
 *
 * @internal
 */
final class Push
{
    private float $madeAt;

    /**
     * @param array<string, mixed>                $options as for pogo_queue_push_with
     * @param (Closure(Answer): void)|null        $then    gets the answer, if a block has held the push
     * @param (Closure(self): (self|Answer))|null $instead decides if the push cannot take its lock; it does not throw
     */
    public function __construct(
        public readonly string $queue,
        public readonly string $payload,
        public readonly array $options = [],
        public readonly ?Closure $then = null,
        private readonly ?Closure $instead = null,
    ) {
        $this->madeAt = Clock::now();
    }

    /**
     * A delay counts from the dispatch, also if the push is made later. A wrong one stays, for the node to refuse.
     *
     * @param array<string, mixed> $options of a push
     *
     * @return array<string, mixed> the same after so many seconds
     */
    public static function shortenDelay(array $options, float $seconds): array
    {
        $delay = $options['delay'] ?? null;
        if ((is_int($delay) || is_float($delay)) && $delay > 0) {
            $options['delay'] = max(0, $delay - max(0, $seconds));
        }

        if (is_array($options['each'] ?? null)) {
            $shorten = static fn (mixed $own): mixed => is_array($own) ? self::shortenDelay($own, $seconds) : $own;
            $options['each'] = array_map($shorten, $options['each']);
        }

        return $options;
    }

    /** The same push, for a scope that has held it until now. */
    public function now(): self
    {
        return $this->after(Clock::now() - $this->madeAt);
    }

    /** The same push when it has waited for so many seconds. */
    public function after(float $seconds): self
    {
        return $this->with(self::shortenDelay($this->options, $seconds));
    }

    /** The same push, which takes its key over if it is the successor of the running job. */
    public function succeeding(): self
    {
        return $this->with(Succession::complete($this->queue, $this->options));
    }

    /** Whether it would give its payload to a job that has its unique key. */
    public function replaces(): bool
    {
        return isset($this->options['on_duplicate']);
    }

    /** The final answer. If the push could not take its lock, another may be made in its place. */
    public function resolve(Answer $answer, Sender $sender): Answer
    {
        $instead = $answer->code === Code::UNMET ? $this->instead?->__invoke($this) : null;

        return $instead instanceof self ? $sender->send([$instead])[0] : $instead ?? $answer;
    }

    /** @return array{queue: string, payload: string, options: array<string, mixed>} as pogo_queue_push_each takes it */
    public function entry(): array
    {
        return ['queue' => $this->queue, 'payload' => $this->payload, 'options' => $this->options];
    }

    /** Names the job and its queue, for a message. */
    public function describe(): string
    {
        return "{$this->name()} to \"$this->queue\"";
    }

    /** Is describe() with the reason of a refusal, and with the size if that is the reason. */
    public function describeRefusal(int $code, string $reason): string
    {
        return $this->describe() . ($code === Code::TOO_LARGE ? $this->tooLarge($reason) : ": $reason");
    }

    /** For an exception that names only the queue: a refusal for the size gets the job's name and that size, once. */
    public function explain(Answer $answer): Answer
    {
        if ($answer->code !== Code::TOO_LARGE || $answer->says('explained')) {
            return $answer;
        }

        $message = $this->name() . $this->tooLarge($answer->message);

        return new Answer($answer->code, $message, ['explained' => true] + $answer->fields);
    }

    /** Follows the job's name. A payload that no queue could take may be refused before the node sees it. */
    private function tooLarge(string $reason): string
    {
        $bytes = strlen($this->payload);
        $most = Limits::MOST_PAYLOAD_BYTES;

        return " has $bytes bytes" . ($bytes > $most ? ", and max_payload_bytes is at most $most" : '') . ": $reason";
    }

    private function name(): string
    {
        return is_string($this->options['name'] ?? null) ? $this->options['name'] : 'a job';
    }

    /** @param array<string, mixed> $options */
    private function with(array $options): self
    {
        if ($options === $this->options) {
            return $this;
        }

        $push = new self($this->queue, $this->payload, $options, $this->then, $this->instead);
        $push->madeAt = $this->madeAt;

        return $push;
    }
}
