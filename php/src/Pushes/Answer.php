<?php

declare(strict_types=1);

namespace Pogod\Pushes;

/**
 * What has become of one push.
 *
 * @internal
 */
final class Answer
{
    public const FULL = 0;
    public const ACCEPTED = 1;
    public const UNAVAILABLE = 2;
    public const TOO_LARGE = 3;
    public const FAILED = 5;
    public const UNKNOWN_QUEUE = 6;
    public const LOOK_AGAIN = 7;

    /**
     * @param string $id        is empty for a job that is pushed later
     * @param bool   $isInvalid an option is wrong, or the payload is not UTF-8
     */
    public function __construct(
        public readonly int $code,
        public readonly string $message = '',
        public readonly string $id = '',
        public readonly bool $isDuplicate = false,
        public readonly bool $isInvalid = false,
    ) {
    }

    /** @param array<string, mixed> $said the node's JSON, decoded */
    public static function of(array $said): self
    {
        return new self(
            $said['code'],
            $said['message'] ?? '',
            $said['id'] ?? '',
            $said['duplicate'] ?? false,
            $said['invalid'] ?? false,
        );
    }

    /** The push is in a row or in a block, and its job does not exist yet. */
    public static function later(): self
    {
        return new self(self::ACCEPTED);
    }

    public static function invalid(string $why): self
    {
        return new self(self::FAILED, $why, isInvalid: true);
    }

    public function isAccepted(): bool
    {
        return $this->code === self::ACCEPTED;
    }

    /** The reason is in this push, so others may be accepted. */
    public function blamesPush(): bool
    {
        return $this->code === self::TOO_LARGE || $this->isInvalid;
    }

    /** The reason is in the queue, so the pushes to it that follow would be refused too. */
    public function blamesQueue(): bool
    {
        return $this->code === self::FULL || $this->code === self::UNKNOWN_QUEUE;
    }

    /** The node has decided. Otherwise the same push may be accepted in a moment, or was accepted unseen. */
    public function isDecided(): bool
    {
        return $this->isAccepted() || $this->blamesPush() || $this->blamesQueue();
    }
}
