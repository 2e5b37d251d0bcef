<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Pogod\Answers\Limits;
use Pogod\Laravel\Node;
use RuntimeException;

/**
 * Lets one queue:retry at a time push the copy of a failed job and forget its record.
 *
 * @internal
 */
final class RetryClaim
{
    /** For so long the claim outlives a command that is killed. */
    private const SECONDS = 60.0;

    private function __construct(private readonly string $name, private readonly string $owner)
    {
    }

    /** Waits for another command. Look for the record afterwards. */
    public static function take(string $id): self
    {
        $claim = new self(Limits::name("pogod:retry:$id"), bin2hex(random_bytes(8)));
        $answer = Node::store()->acquire($claim->name, $claim->owner, self::SECONDS, ['wait' => 2 * self::SECONDS]);

        return $answer['ok'] ? $claim : throw new RuntimeException("Job $id is being retried by another command.");
    }

    public function release(): void
    {
        rescue(fn () => Node::store()->release($this->name, $this->owner));
    }
}
