<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;
use Pogod\Node\Answer;
use Pogod\Node\Code;

/**
 * The first call that settles an attempt. As on a node, only that call is ever sent, and its first result stands.
 *
 * @internal
 */
final class Verdict
{
    /** Null until a node has decided. */
    public ?Answer $result = null;

    /** Why the last try has had no result. */
    public string $obstacle = '';

    /** The lease had ended, by an earlier try or in another way. */
    public bool $foundNoLease = false;

    /** A try may have taken effect. That includes one which a signal handler has interrupted. */
    private bool $isInDoubt = false;

    /** @param array<string, mixed> $members */
    public function __construct(public readonly string $verb, private array $members)
    {
    }

    /** @param Closure(array<string, mixed>): Reply $call sends the members */
    public function send(Closure $call): Answer
    {
        $wasInDoubt = $this->isInDoubt;
        $this->isInDoubt = true;
        $reply = $call($this->members);
        $this->isInDoubt = $wasInDoubt || $reply->wasInDoubt;

        if (!$reply->isFinal) { // not "unavailable", which would say that the call is forgotten
            $this->obstacle = $reply->answer->message;

            return $this->result ?? new Answer(Code::FAILED, $this->obstacle);
        }

        // A repeat finds the lease gone that its first try has ended.
        $this->foundNoLease = $reply->answer->says('not_held');
        $this->result ??= $this->isInDoubt && $this->foundNoLease
            ? new Answer(Code::ACCEPTED, fields: ['suspended' => true, 'result' => null])
            : $reply->answer;
        $this->members = [];

        return $this->result;
    }

    /** The lease goes on: the node has refused an argument, or the sleep or the wait was over already. */
    public function isVoid(): bool
    {
        if ($this->result === null || $this->result->says('not_held')) {
            return false;
        }

        return !$this->result->isAccepted() || ($this->result->fields['suspended'] ?? true) === false;
    }
}
