<?php

declare(strict_types=1);

namespace Pogod\Answers;

use Closure;
use Throwable;
use ValueError;
use WeakMap;

/**
 * What the node has said to a call, or to one of its pushes.
 *
 * @internal
 */
final class Answer
{
    /** @var WeakMap<Throwable, self>|null */
    private static ?WeakMap $thrown = null;

    /** It is empty for a job that is pushed later. */
    public readonly string $id;

    public readonly bool $isDuplicate;

    /** @param array<string, mixed> $fields all of the node's JSON */
    public function __construct(
        public readonly int $code,
        public readonly string $message = '',
        public readonly array $fields = [],
        private readonly ?string $json = null,
    ) {
        $this->id = $fields['id'] ?? '';
        $this->isDuplicate = $fields['duplicate'] ?? false;
    }

    public static function decode(string $json): self
    {
        return self::of(json_decode($json, true, flags: JSON_THROW_ON_ERROR), $json);
    }

    /** @param array<string, mixed> $said */
    public static function of(array $said, ?string $json = null): self
    {
        $message = isset($said['message']) ? Wording::withVersions($said['message']) : '';

        return new self($said['code'] ?? Code::ACCEPTED, $message, $said, $json);
    }

    /**
     * Makes a call for which a wrong argument is an answer too.
     *
     * @param Closure(): self $call
     */
    public static function to(Closure $call): self
    {
        try {
            return $call();
        } catch (ValueError $e) {
            return self::invalid($e->getMessage());
        }
    }

    /**
     * Repeats a call about steps for a minute while the cluster does not answer. Work that is done is worth that wait.
     *
     * @param Closure(): self $call
     */
    public static function patiently(Closure $call): self
    {
        $end = Clock::now() + 60;
        while (true) {
            $answer = $call();
            if (!$answer->isWorthRepeating() || Clock::now() > $end) {
                return $answer;
            }
            usleep(200_000);
        }
    }

    /** No node has decided about an outcome. */
    public static function owed(string $why, int $code = Code::FAILED): self
    {
        return new self($code, $why, ['owed' => true]);
    }

    /** The push is a row of an outbox, and its job does not exist yet. */
    public static function later(): self
    {
        return new self(Code::ACCEPTED);
    }

    /**
     * A scope holds the push. The extension answers the same within a step.
     *
     * @param array<string, mixed> $ids the members that would name the jobs
     */
    public static function held(array $ids = ['id' => '']): self
    {
        return self::of(['ok' => true] + $ids + ['collected' => true, 'code' => Code::ACCEPTED]);
    }

    /** An option is wrong, or the payload is not UTF-8. */
    public static function invalid(string $why): self
    {
        return new self(Code::FAILED, $why, ['invalid' => true]);
    }

    /** The answer that an exception was made of, or else one with its code and message. */
    public static function behind(Throwable $e): self
    {
        // Only pogod's exceptions come here, and their codes are numbers.
        // @mago-expect analysis:possibly-invalid-argument
        return self::$thrown[$e] ?? new self($e->getCode(), $e->getMessage());
    }

    /**
     * Returns the fields, or throws a refusal.
     *
     * @param class-string<Throwable> $exception
     * @param int|null                $harmless  a code that is no error for this call
     *
     * @return array<string, mixed>
     */
    public function expect(string $what, string $exception, ?int $harmless = null): array
    {
        return $this->code === Code::ACCEPTED || $this->code === $harmless
            ? $this->fields
            : throw $this->toException($what, $exception);
    }

    /**
     * @template T of Throwable
     *
     * @param string          $what  completes "pogod could not ..."
     * @param class-string<T> $class
     *
     * @return T
     */
    public function toException(string $what, string $class, ?Throwable $cause = null): Throwable
    {
        // @mago-expect analysis:too-many-arguments the class is an exception with the usual constructor
        $e = new $class("pogod could not $what: $this->message", $this->code, $cause);
        self::$thrown ??= new WeakMap();
        self::$thrown[$e] = $this;

        return $e;
    }

    public function isAccepted(): bool
    {
        return $this->code === Code::ACCEPTED;
    }

    public function isHeld(): bool
    {
        return $this->says('collected');
    }

    /** As the native function answers. */
    public function json(): string
    {
        return $this->json ?? json_encode($this->fields, JSON_THROW_ON_ERROR);
    }

    /** Whether it has a mark, such as "gone". */
    public function says(string $mark): bool
    {
        return isset($this->fields[$mark]);
    }

    /** @return list<self> the answers to the pushes of a call; none if the call was refused as a whole */
    public function results(): array
    {
        // @mago-expect analysis:invalid-return-statement the node sends a list
        return array_map(self::of(...), $this->fields['results'] ?? []);
    }

    /** For a refusal. False if the call has certainly changed nothing. */
    public function mayHaveTakenPlace(): bool
    {
        return $this->code === Code::FAILED
            && !$this->isFinal()
            && !$this->says('not_accepted')
            && !Wording::saysDiskIsFull($this->message);
    }

    /** The node or its cluster did not answer, so the same call may succeed in a moment. */
    public function isWorthRepeating(): bool
    {
        return ($this->code === Code::UNAVAILABLE || $this->code === Code::FAILED) && !$this->isFinal();
    }

    /** The reason is in this push, so others may be accepted. */
    public function blamesPush(): bool
    {
        return $this->code === Code::TOO_LARGE || $this->says('invalid') || $this->says('lacks_lock');
    }

    /** The reason is in the queue, so the pushes to it that follow would be refused too. */
    public function blamesQueue(): bool
    {
        return $this->code === Code::FULL || $this->code === Code::UNKNOWN_QUEUE;
    }

    /** The node has decided. Otherwise the same push may be accepted in a moment, or was accepted unseen. */
    public function isDecided(): bool
    {
        return $this->isAccepted() || $this->blamesPush() || $this->blamesQueue();
    }

    /** For an outcome: the node has refused it, or the sleep or the wait was over already. */
    public function leavesLease(): bool
    {
        return $this->code === Code::ACCEPTED
            ? ($this->fields['suspended'] ?? true) === false
            : !$this->says('not_held') && !$this->says('owed');
    }

    /** For a signal. A queue is made by its first push, so one that is unknown has no such job. */
    public function lacksJob(): bool
    {
        return $this->says('gone') || $this->code === Code::UNKNOWN_QUEUE;
    }

    /** For a signal: the wait for it has timed out. */
    public function isTooLate(): bool
    {
        return $this->code === Code::UNMET;
    }

    /** These refusals have the code of an unknown outcome, but the node knows why it has done nothing. */
    private function isFinal(): bool
    {
        return $this->says('invalid') || $this->says('not_held') || $this->says('gone') || $this->says('key_taken')
            || $this->says('held_back') || $this->says('node_older');
    }
}
