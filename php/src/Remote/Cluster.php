<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;
use Pogod\Answers\Answer;
use Pogod\Answers\Clock;
use Pogod\Answers\Code;
use Pogod\Http\Api;
use Pogod\Http\Dialer;
use Pogod\Http\Interrupted;
use Pogod\Http\Lost;
use Pogod\Http\QueueCalls;
use Pogod\Http\Refused;
use Pogod\Http\Repeat;
use Pogod\Http\Request;
use Pogod\Http\Unsent;
use Throwable;
use ValueError;

/**
 * The nodes, as a remote worker calls them. Each of these calls may be repeated, on any node.
 *
 * @internal
 */
final class Cluster
{
    /** Seconds for which a call about a lease is repeated. */
    private const PATIENCE = 60.0;

    /** Seconds for which a poll is repeated. That covers an election. */
    private const PATIENCE_OF_POLL = 10.0;

    /** Seconds for a call that must not hold its job up. */
    private const TIME_TO_TELL = 0.5;

    /** Seconds for which an idle worker goes on with a token that is refused. Only a new process may have a new one. */
    private const IDLE_WITH_REFUSED_TOKEN = 30.0;

    /** Seconds within which an offer that nobody has seen goes back, also from a frozen node. */
    private const OFFER_RETURNS = 7.0;

    public readonly string $destination;

    /** When a call for an offer has last ended although one of its tries was silent. */
    private float $silentAt = -INF;

    /** Until then, a failure is more likely a wrong setting than an outage. */
    private bool $hasAnswered = false;

    /** The last call has waited in vain. The acks of a batch must not each wait as long again. */
    private bool $isAway = false;

    /** Since when the token of each call has been refused, or null. */
    private ?float $shutOutSince = null;

    public function __construct(private readonly Api $api)
    {
        $this->destination = $api->destination();
    }

    /**
     * @param array<string, mixed>|null $members null makes it a question
     *
     * @throws ValueError
     */
    public function call(string $path, ?array $members, ?float $patience = null, string $expected = 'code'): Reply
    {
        $patience = $this->isAway ? 0.0 : $patience ?? self::PATIENCE;
        $request = null;
        $isRejected = false;

        try {
            $request = self::request($path, $members, $patience);
            $answer = Answer::of($this->ask($request, $expected, isForOffer: isset($members['next'])));
            $isFinal = true;
        } catch (Refused | Unsent | Lost $e) {
            $this->api->error = null;
            $answer = Answer::of($this->api->failure($e));
            $isFinal = !$e instanceof Lost && $e->isFinal();
            $isRejected = $e instanceof Unsent && $e->isRejection();
        }
        $this->isAway = !$isFinal && ($this->isAway || $patience >= 1);

        return new Reply($answer, $isFinal, $request?->doubt !== null, $isRejected);
    }

    /**
     * Tries each address once, briefly. False: no node has taken it.
     *
     * @param array<string, mixed> $members
     */
    public function tell(string $path, array $members): bool
    {
        try {
            $body = QueueCalls::document($members);
            $request = new Request('POST', "/api/v1/$path", $body, '', self::TIME_TO_TELL, Repeat::Always);
            $this->api->ask($request, 'code');
        } catch (Refused | Unsent | Lost | ValueError) {
            return false;
        }

        return true;
    }

    /** For so many seconds more, a queue may only seem empty: a silent try may have got the offer of its job. */
    public function secondsOfDoubt(): float
    {
        return max(0.0, $this->silentAt + self::OFFER_RETURNS - Clock::now());
    }

    public function staysShutOut(float $seconds = self::IDLE_WITH_REFUSED_TOKEN): bool
    {
        return $this->shutOutSince !== null && Clock::now() - $this->shutOutSince >= $seconds;
    }

    /**
     * Is call() without an end, for a job that cannot go on without the answer. Its lease outlasts any outage, and to
     * give up would spend its attempt. Only a refused token ends it, after the patience of one call.
     *
     * @param array<string, mixed>|null $members
     *
     * @throws ValueError
     */
    public function insist(string $path, ?array $members, string $expected = 'code'): Reply
    {
        $wasInDoubt = false;
        while (true) {
            $this->isAway = $this->isAway && $this->shutOutSince !== null;
            $reply = $this->call($path, $members, expected: $expected);
            $wasInDoubt = $wasInDoubt || $reply->wasInDoubt;
            if ($reply->isFinal || $this->shutOutSince !== null) {
                return new Reply($reply->answer, $reply->isFinal, $wasInDoubt, $reply->isRejected);
            }

            error_log("pogod: a job waits for a node, and goes on trying: {$reply->answer->message}");
            sleep(1);
        }
    }

    /**
     * @param list<string>    $queues
     * @param Closure(): bool $stops
     *
     * @return array{queue: string, id: string}|null the offer
     *
     * @throws PollFailed|Interrupted|ValueError
     */
    public function poll(array $queues, float $wait, Closure $stops): ?array
    {
        $start = Clock::now();
        $outcome = $this->pollOnce($queues, $wait, $stops);

        // An outage counts from the end of the wait. A slow handshake gets all the time only at its second try.
        $wasSlow = !$this->hasAnswered && $outcome instanceof Unsent && Clock::now() - $start > Dialer::SHORT_TRY;
        if ($outcome instanceof Throwable && ($wait > 0 || $wasSlow)) {
            $outcome = $this->pollOnce($queues, 0.0, $stops);
        }

        return $outcome instanceof Throwable ? throw PollFailed::of($outcome, $this->hasAnswered) : $outcome;
    }

    /**
     * @param list<string>    $queues
     * @param Closure(): bool $stops
     *
     * @return array{queue: string, id: string}|Refused|Unsent|Lost|null the offer, or why no node has answered
     *
     * @throws Interrupted|ValueError
     */
    private function pollOnce(array $queues, float $wait, Closure $stops): array|Refused|Unsent|Lost|null
    {
        $members = ['worker' => WorkerName::get(), 'queues' => $queues, 'wait' => $wait] + Release::members();
        $patience = $this->hasAnswered && $wait <= 0 ? self::PATIENCE_OF_POLL : 0.0;

        try {
            $said = $this->ask(self::request('offers', $members, $patience, $stops), 'code', isForOffer: true);
        } catch (Refused | Unsent | Lost $e) {
            $isUnknown = $e instanceof Refused && $e->getCode() === Code::UNKNOWN_QUEUE;

            return $isUnknown ? throw new ValueError($e->getMessage()) : $e;
        }
        $this->hasAnswered = true;
        $this->isAway = false;

        return $said['offer'] ?? null;
    }

    /**
     * @return array<string, mixed>
     *
     * @throws Refused|Unsent|Lost|Interrupted|ValueError
     */
    private function ask(Request $request, string $expected, bool $isForOffer): array
    {
        $start = Clock::now();
        try {
            [$said] = $this->api->ask($request, $expected);
        } catch (Refused | Unsent | Lost $e) {
            $isShutOut = $e instanceof Unsent && $e->refusesToken();
            $isNews = $isShutOut && $this->hasAnswered && $this->shutOutSince === null;
            if ($isNews && $e instanceof Unsent && !$e->isOfProxy) { // its job may just time out
                error_log("pogod: the token of this worker is refused: {$e->getMessage()}");
            }
            $this->shutOutSince = $isShutOut ? $this->shutOutSince ?? $start : null;

            throw $e;
        } finally {
            if ($isForOffer && $request->doubt instanceof Lost && $request->doubt->isLate) {
                $this->silentAt = Clock::now();
            }
        }
        $this->shutOutSince = null;

        return $said;
    }

    /** @param array<string, mixed>|null $members */
    private static function request(string $path, ?array $members, float $patience, ?Closure $stops = null): Request
    {
        $method = $members === null ? 'GET' : 'POST';
        $body = $members ? QueueCalls::document($members) : '';
        $wait = $members['wait'] ?? 0.0;
        $timeout = Request::SHORT_TRY + $wait + (strlen($body) >> 20); // a second for each MiB

        return new Request($method, "/api/v1/$path", $body, '', $timeout, Repeat::Always, $patience, $stops, 0, $wait);
    }
}
