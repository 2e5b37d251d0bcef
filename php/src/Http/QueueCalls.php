<?php

declare(strict_types=1);

namespace Pogod\Http;

use Closure;
use JsonException;
use Pogod\Answers\Clock;
use Pogod\Answers\Code;
use Pogod\Answers\Limits;
use Pogod\Calls\Queues;
use TypeError;
use ValueError;

// phpcs:disable PSR1.Files.SideEffects -- a script may require this folder's files without an autoloader
if (!interface_exists(Queues::class)) {
    require_once __DIR__ . '/../Calls/Queues.php';
}

/**
 * The queues over HTTP.
 *
 * @internal
 */
final class QueueCalls implements Queues
{
    /** No job has this id. */
    private const NO_JOB = '0-0';

    private const LONGEST_NAME = 128;

    /** Of all payloads of a push, as for the native functions. In base64 they still fit a request. */
    private const MOST_BYTES = 17 << 20;

    /** If it takes longer to empty a queue, the node goes on, and the outcome is unknown. */
    private const SECONDS_TO_EMPTY = 130;

    private const JSON = JSON_UNESCAPED_SLASHES | JSON_UNESCAPED_UNICODE | JSON_THROW_ON_ERROR;

    private const OUTBOX_CALLS = ['check', 'look', 'push', 'sweep', 'receipts', 'forget'];

    /** When this process has last pushed. What it knew of empty queues before that is outdated. */
    public static float $pushedAt = -INF;

    /** @param Closure(Api): ?RunningJob $runningJob finds the remote job that makes a call */
    public function __construct(private readonly Api $api, private readonly Closure $runningJob)
    {
    }

    public function push(string $queue, string $payload, array $options): string
    {
        return $this->answer(function () use ($queue, $payload, $options): array {
            $json = self::encoder($options, [$payload], fn (array $encoded): array => ['payload' => $encoded[0]]);
            $pushed = $this->sendPush(self::path($queue, 'jobs'), 'id', [$payload], $json, $options);

            return self::only($pushed, 'id', 'duplicate', 'replaced');
        });
    }

    public function pushMany(string $queue, array $payloads, array $options): string
    {
        self::checkPayloads($payloads);
        $payloads = array_values($payloads);

        return $this->answer(function () use ($queue, $payloads, $options): array {
            $json = self::encoder($options, $payloads, fn (array $encoded): array => ['payloads' => $encoded]);
            try {
                $pushed = $this->sendPush(self::path($queue, 'jobs/batch'), 'ids', $payloads, $json, $options);
            } catch (Refused $e) {
                $step = "push.$e->index";

                return ['ok' => false, 'code' => $e->getCode(), 'step' => $step, 'message' => $e->getMessage()]
                    + $e->marks();
            }

            return self::only($pushed, 'ids', 'duplicate');
        });
    }

    /** @param array<mixed> $pushes */
    public function pushEach(array $pushes): string
    {
        return array_is_list($pushes)
            ? $this->postPushes('pushes', ['pushes' => $pushes], Repeat::Numbered)
            : throw new ValueError('the pushes must be a list');
    }

    public function outbox(string $call, array $arguments, float $timeout): string
    {
        $isOfPage = in_array($call, ['check', 'look', 'push'], true); // a sweeper comes again by itself

        return in_array($call, self::OUTBOX_CALLS, true)
            ? $this->postPushes("outbox/$call", $arguments, $isOfPage ? Repeat::Always : Repeat::Never)
            : throw new ValueError('unknown call: the calls are ' . implode(', ', self::OUTBOX_CALLS));
    }

    public static function checkPayloads(array $payloads): void
    {
        foreach ($payloads as $payload) {
            if (!is_string($payload)) {
                throw new TypeError('payloads must be strings, not ' . get_debug_type($payload));
            }
        }
    }

    /**
     * @param array<string, mixed> $arguments
     *
     * @throws Unsent|ValueError
     */
    public static function document(array $arguments): string
    {
        try {
            $body = json_encode($arguments, self::JSON);
        } catch (JsonException $e) {
            throw new ValueError("the arguments cannot be sent: {$e->getMessage()}");
        }
        // self::JSON throws in place of false.
        // @mago-expect analysis:possibly-false-argument,falsable-return-statement,invalid-return-statement
        self::checkSize(strlen($body));

        return $body;
    }

    public function status(?string $queue): string
    {
        $query = self::query(['order' => 'configured', 'queue' => $queue]);
        $this->beginCall();
        try {
            $status = $this->api->request('GET', "queues?$query", 'queues');
        } catch (Refused | Unsent | Lost) {
            $status = ['queues' => []];
        }

        // @mago-expect analysis:falsable-return-statement,invalid-return-statement self::JSON throws in place of false
        return json_encode(['ready' => $status['ready'] ?? false, 'queues' => $status['queues']], self::JSON);
    }

    public function list(string $queue, string $state, int $limit, string $cursor): string
    {
        if (!in_array($state, ['ready', 'delayed', 'reserved', 'failed', 'completed'], true)) {
            throw new ValueError('state must be ready, delayed, reserved, failed or completed');
        }
        $query = self::query(['state' => $state, 'limit' => self::clamp($limit), 'cursor' => substr($cursor, 0, 256)]);

        return $this->answer(function () use ($queue, $query): array {
            $page = $this->api->request('GET', self::path($queue, "jobs?$query"), 'jobs');

            return self::only($page, 'queue', 'state', 'jobs') + ['cursor' => $page['next_cursor'] ?? ''];
        });
    }

    public function failed(string $queue, int $limit): string
    {
        return $this->answer(function () use ($queue, $limit): array {
            $page = $this->api->request('GET', self::path($queue, 'failed?limit=' . self::clamp($limit)), 'failed');
            foreach ($page['failed'] as $i => $job) {
                // @mago-expect analysis:invalid-method-access the node writes RFC 3339
                $page['failed'][$i]['failed_at'] = date_create($job['failed_at'])->format('Y-m-d\TH:i:s.vp');
            }

            return self::only($page, 'queue', 'failed');
        }, ['failed' => []]);
    }

    public function retryFailed(string $queue, string $id): string
    {
        return $this->revive($queue, $id, 'retry');
    }

    public function restartFailed(string $queue, string $id): string
    {
        return $this->revive($queue, $id, 'restart');
    }

    public function signal(string $queue, string $id, string $name, string $value): string
    {
        return $this->sendSignal($queue, ['job' => $id === '' ? '' : self::id($id)], $name, $value);
    }

    public function signalKey(string $queue, string $key, string $name, string $value): string
    {
        // A body cannot carry a key that is not UTF-8, and no job has one.
        return self::isUtf8($key)
            ? $this->sendSignal($queue, ['unique_key' => $key], $name, $value)
            : $this->signal($queue, self::NO_JOB, $name, $value);
    }

    public function forgetFailed(string $queue, string $id): string
    {
        return $this->answer(function () use ($queue, $id): array {
            $path = self::path($queue, 'failed/' . self::id($id));
            try {
                return self::only($this->api->request('DELETE', $path, 'count'), 'count');
            } catch (Refused $e) {
                $e->status === 404 && $e->getCode() === Code::FAILED || throw $e;
                $this->api->error = null;

                return ['count' => 0];
            }
        });
    }

    public function delete(string $queue, string $id): int
    {
        if ($queue === '' || $id === '') {
            $this->api->error = 'the queue and the id must not be empty';

            return Code::FAILED;
        }
        $call = fn () => $this->api->request('DELETE', self::path($queue, 'jobs/' . self::id($id)), 'count');

        return json_decode($this->answer($call))->code;
    }

    public function purgeFailed(string $queue): string
    {
        return $this->empty($queue, 'failed');
    }

    public function clear(string $queue): string
    {
        return $this->empty($queue, 'jobs');
    }

    public function pause(string $queue, ?string $name = null): string
    {
        return $this->switch($queue, 'pause', $name);
    }

    public function pauseFor(string $queue, float $seconds, ?string $name = null): string
    {
        if (!($seconds > 0 && $seconds <= Limits::MOST_SECONDS)) {
            $rule = 'must be between 0 and ' . Limits::MOST_SECONDS . ' seconds (ten years)';

            throw new ValueError("pogo_queue_pause(): Argument #2 (\$seconds) $rule");
        }

        return $this->switch($queue, 'pause', $name, ['for' => max(round($seconds, 3), 0.001)]);
    }

    public function resume(string $queue, ?string $name = null): string
    {
        return $this->switch($queue, 'resume', $name);
    }

    public function publish(string $app, array $channels, string $event, string $data, array $options): int
    {
        return (new Events($this->beginCall()))->publish($app, $channels, $event, $data, $options);
    }

    /** A client outlives the jobs that use it, so each call asks which one runs. */
    private function beginCall(): Api
    {
        return $this->api->forJob(($this->runningJob)($this->api));
    }

    /** @param 'retry'|'restart' $action */
    private function revive(string $queue, string $id, string $action): string
    {
        return $this->answer(function () use ($queue, $id, $action): array {
            $path = self::path($queue, 'failed/' . self::id($id) . "/$action");

            return self::only($this->api->request('POST', $path, 'id'), 'id');
        }, marks: [404 => 'gone', 409 => 'key_taken']);
    }

    /** @param 'jobs'|'failed' $which */
    private function empty(string $queue, string $which): string
    {
        return $this->answer(function () use ($queue, $which): array {
            $done = $this->api->request('DELETE', self::path($queue, $which), 'count', atLeast: self::SECONDS_TO_EMPTY);

            return self::only($done, 'count');
        });
    }

    /**
     * @param 'pause'|'resume'     $action
     * @param array<string, float> $members of the body, beside the name
     */
    private function switch(string $queue, string $action, ?string $name, array $members = []): string
    {
        $members += $name === null ? [] : ['name' => $name];

        return $this->answer(function () use ($queue, $action, $members): array {
            $body = $members === [] ? '' : self::document($members);
            $this->api->request('POST', self::path($queue, $action), 'paused', $body);

            return ['count' => 1];
        });
    }

    /** @param list<string> $payloads */
    private function sendPush(string $path, string $expected, array $payloads, Closure $json, array $options): array
    {
        self::$pushedAt = Clock::now();
        $repeat = ($options['idempotency_key'] ?? '') === '' ? Repeat::Numbered : Repeat::Keyed;

        return $this->api->push($path, $expected, $payloads, $json, $repeat)[0];
    }

    /**
     * For the calls whose arguments and answers are the same JSON over HTTP.
     *
     * @param array<string, mixed> $arguments
     */
    private function postPushes(string $path, array $arguments, Repeat $repeat): string
    {
        self::$pushedAt = Clock::now();
        $payloads = self::payloadsOf($arguments['pushes'] ?? null);
        $json = static function (array $placed) use ($arguments): string {
            $pushes = []; // new arrays, because the caller's may have references
            foreach ($placed as $i => $payload) {
                $pushes[] = ['payload' => $payload] + $arguments['pushes'][$i];
            }

            return self::document($pushes === [] ? $arguments : ['pushes' => $pushes] + $arguments);
        };

        return $this->answer(function () use ($path, $payloads, $json, $repeat): array {
            [$said, $isInDoubt] = $this->api->push($path, 'code', $payloads, $json, $repeat);

            // A refused row leaves no receipt, so a late try could still push it.
            $mayComeLate = $path === 'outbox/push' && $isInDoubt
                && array_diff(array_column($said['results'] ?? [], 'code'), [Code::ACCEPTED]) !== [];

            return $mayComeLate ? throw new Lost('a try has no answer: the outcome is unknown') : $said;
        });
    }

    /** @return list<string> none if the pushes are malformed or too large: as plain JSON they get their error */
    private static function payloadsOf(mixed $pushes): array
    {
        if (!is_array($pushes) || !array_is_list($pushes)) {
            return [];
        }

        $payloads = array_filter(array_column(array_filter($pushes, is_array(...)), 'payload'), is_string(...));
        $bytes = array_sum(array_map(strlen(...), $payloads));

        return count($payloads) === count($pushes) && $bytes <= self::MOST_BYTES ? $payloads : [];
    }

    /**
     * The node checks the name and the value. It refuses an empty name in the same words as one that is not UTF-8.
     *
     * @param array<string, string> $receiver the member that names the job
     */
    private function sendSignal(string $queue, array $receiver, string $name, string $value): string
    {
        $members = $receiver + ['name' => self::isUtf8($name) ? $name : ''];

        return $this->answer(function () use ($queue, $members, $value): array {
            $json = self::encoder($members, [$value], fn (array $encoded): array => ['value' => $encoded[0]]);
            $path = self::path($queue, 'signals');
            $sent = $this->api->request('POST', $path, 'woken', $json([$value]), repeat: Repeat::Numbered);

            return ['code' => Code::ACCEPTED]
                + self::only($sent, 'id', 'woken')
                + array_filter(self::only($sent, 'duplicate'));
        }, marks: [404 => 'gone']);
    }

    /**
     * @param Closure(): array $call    returns the members of the answer
     * @param array            $ifNotOk more members of a refusal
     * @param string[]         $marks   by HTTP status, the member that tells a refusal from others with the code FAILED
     */
    private function answer(Closure $call, array $ifNotOk = [], array $marks = []): string
    {
        $this->beginCall()->error = null;
        try {
            $answer = array_replace(['ok' => true], $call()) + ['code' => Code::ACCEPTED];
        } catch (Refused | Unsent | Lost $e) {
            $answer = $this->api->failure($e) + $ifNotOk;
            if ($e instanceof Refused && $e->getCode() === Code::FAILED && isset($marks[$e->status])) {
                $answer[$marks[$e->status]] = true;
            }
        }

        // @mago-expect analysis:falsable-return-statement,invalid-return-statement self::JSON throws in place of false
        return json_encode($answer, self::JSON | JSON_INVALID_UTF8_SUBSTITUTE);
    }

    /**
     * The node checks the options and the payloads. In base64 it also gets those that are not UTF-8.
     *
     * @param list<string>                      $payloads
     * @param Closure(list<string|null>): array $place    makes the member of the body that has them
     *
     * @return Closure(list<string|null>): string as Api::push() takes it
     */
    private static function encoder(array $options, array $payloads, Closure $place): Closure
    {
        if ($options && array_is_list($options)) {
            throw new ValueError("options must have names, as in ['delay' => 5]");
        }
        $options = array_filter($options, fn (mixed $value) => $value !== null);
        foreach (self::only($options, 'payload', 'payloads', 'base64') as $name => $value) {
            throw new ValueError("there is no option \"$name\"");
        }

        self::checkSize(array_sum(array_map(strlen(...), $payloads)));

        // self::JSON throws in place of false.
        // @mago-expect analysis:invalid-return-statement(2),falsable-return-statement
        return static function (array $placed) use ($options, $place): string {
            $encoded = array_map(fn (?string $text): ?string => $text === null ? null : base64_encode($text), $placed);
            try {
                return json_encode($options + $place($encoded) + ['base64' => true], self::JSON);
            } catch (JsonException $e) {
                throw new ValueError("options cannot be sent: {$e->getMessage()}");
            }
        };
    }

    private static function checkSize(int $bytes): void
    {
        $limit = self::MOST_BYTES;
        if ($bytes > $limit) {
            throw new Unsent("the request has $bytes bytes and the limit is $limit: the payload is too large", 413);
        }
    }

    /** Refuses names that a path cannot carry: a proxy may read %2F as a slash. The node checks the others. */
    private static function path(string $queue, string $rest): string
    {
        $rule = match (true) {
            $queue === '' => 'must not be empty',
            strlen($queue) > self::LONGEST_NAME =>
                sprintf('must be at most %d bytes, not %d', self::LONGEST_NAME, strlen($queue)),
            str_contains($queue, '/') => "must have no '/', no space and no control character, but is "
                . json_encode($queue, self::JSON | JSON_INVALID_UTF8_SUBSTITUTE),
            default => null,
        };

        return $rule === null
            ? 'queues/' . Api::segment($queue) . "/$rest"
            : throw new Refused("the queue's name is invalid: it $rule", Code::UNKNOWN_QUEUE);
    }

    /** Anything but an id could name another route. */
    private static function id(string $id): string
    {
        return preg_match('/^\d{1,20}-\d{1,20}$/D', $id) ? $id : self::NO_JOB;
    }

    private static function isUtf8(string $text): bool
    {
        return preg_match('//u', $text) === 1;
    }

    private static function query(array $values): string
    {
        return http_build_query(array_diff($values, ['']), '', '&', PHP_QUERY_RFC3986);
    }

    private static function clamp(int $limit): int
    {
        return min(max($limit, 1), 1000);
    }

    private static function only(array $members, string ...$names): array
    {
        return array_intersect_key($members, array_flip($names));
    }
}
