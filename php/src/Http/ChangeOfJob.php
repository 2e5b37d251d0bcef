<?php

declare(strict_types=1);

namespace Pogod\Http;

use Closure;
use Pogod\Answers\Code;

/**
 * A remote job's change of a lock or a value. Where the cluster cannot tell what has become of it, as after a
 * restore, one that does no harm twice is made anew, so that the job need not fail.
 *
 * @internal
 */
final class ChangeOfJob
{
    /** @param array<string, string|int|float|list<string>> $members */
    public function __construct(
        private readonly Api $api,
        private readonly string $path,
        private readonly array $members,
    ) {
    }

    /**
     * @param Closure(): string $send makes a new call, and returns the node's answer
     *
     * @throws Refused|Unsent|Lost
     */
    public function make(Closure $send): string
    {
        try {
            return $send();
        } catch (Refused | Lost $doubt) {
            $this->isHarmlessAfter($doubt) || throw $doubt;
        }

        $error = $this->api->error;
        try {
            $answer = $send();
        } catch (Refused | Unsent) { // they would say that nothing was done
            $this->api->error = $error;

            throw $doubt;
        }

        return in_array($this->path, ['locks/release', 'kv/delete'], true) ? self::asRemoved($answer) : $answer;
    }

    private function isHarmlessAfter(Refused|Lost $failure): bool
    {
        // A node that is still at work on the first call could undo the job's later writes with it.
        $isOver = $failure instanceof Lost && !$failure->isLate;

        return match ($this->path) {
            'locks/release', 'locks/refresh' => $failure instanceof Lost || $failure->mayHaveTakenPlace(),
            'kv/set', 'kv/set-many', 'kv/extend' => $isOver,
            'kv/delete' => $isOver && !isset($this->members['expected']), // a second call cannot tell who has won
            default => false,
        };
    }

    /** The second call finds gone what the first has removed. */
    private static function asRemoved(string $answer): string
    {
        $fields = json_decode($answer, true);
        unset($fields['message']);

        // What came from JSON can be encoded again.
        // @mago-expect analysis:falsable-return-statement,invalid-return-statement
        return json_encode(['ok' => true, 'code' => Code::ACCEPTED] + $fields);
    }
}
