<?php

declare(strict_types=1);

namespace Pogod\Tests;

use Pogod\Answers\Clock;
use Pogod\Http\Address;
use Pogod\Http\Api;
use Pogod\Http\Dialer;
use Pogod\Http\Hedging;
use Pogod\Http\Repeat;
use Pogod\Http\Request;
use Pogod\Http\Trust;
use Pogod\Http\Unsent;
use Pogod\Remote\Cluster;
use Pogod\Remote\PollFailed;
use Pogod\Tests\Support\RemoteCoreTestCase;

/** The client's time-out is an hour here, so a call that waits for a silent node never ends. */
final class SilentNodeTest extends RemoteCoreTestCase
{
    private const PATIENT = '$pogod = new Client(timeout: 3600);';

    public function testEachKindOfCallGoesOnToTheNextAddress(): void
    {
        $this->serve("[queue.q]\nmax_payload_bytes = '15M'");

        foreach (['push("q", "small")', 'push("q", str_repeat("x", 12 << 20))', 'pause("q", 60)'] as $call) {
            $silent = stream_socket_server('tcp://127.0.0.1:0');
            $env = ['POGOD_URL' => 'http://' . stream_socket_get_name($silent, false) . ",$this->url"];

            $notes = $this->evaluate(self::PATIENT . "\$pogod->$call; \$note(\$pogod->lastError());", $env);
            $this->assertSame([null], $notes, $call);
            $this->assertIsResource(stream_socket_accept($silent, 0));

            $marks = glob("{$this->dir->dir}/pogod-away-*");
            $this->assertNotEmpty($marks, 'It has not gone to the back.');
            array_map(rmdir(...), $marks);
        }
        $this->assertSame(2, json_decode(pogo_queue_status('q'))->queues[0]->pending);
    }

    public function testConnectionThatANatHasDroppedCostsNoPush(): void
    {
        $this->serve();

        $this->evaluate(self::PATIENT . '$pogod->push("q", "a"); touch("forget"); $pogod->push("q", "b");');

        $this->assertSame(['a', 'b'], array_column($this->jobs('q'), 'payload'));
    }

    public function testLateAnswerCountsWhereNoRepeatCouldBeDecided(): void
    {
        $this->serveWithoutRepeats();
        $slow = stream_socket_server('tcp://127.0.0.1:0');
        $env = ['POGOD_URL' => 'http://' . stream_socket_get_name($slow, false) . ",$this->proxy"];

        $script = $this->start(self::PATIENT . '$note(json_decode($pogod->push("q", "a"))->code);', $env);
        $this->dir->await('it is repeated', fn () => $this->seen('POST-jobs'));
        $first = stream_socket_accept($slow);
        $node = stream_socket_client("tcp://{$this->server->host}:8082");
        fwrite($node, fread($first, 8192));
        fwrite($first, fread($node, 8192));

        $this->assertExits(0, $script);
        $this->assertSame([[1], ['a']], [$this->notes(), array_column($this->jobs('q'), 'payload')]);
    }

    public function testTriesThatANodeGetsTogetherTakeEffectOnce(): void
    {
        $this->serve();
        $this->evaluate('$pogod->push("q", "a");');

        $this->server->whileFrozen(function (): void {
            $this->start(self::PATIENT . '$note(json_decode($pogod->push("q", "b"))->code);');
            $this->dir->await('it is repeated', fn () => $this->seen('POST-jobs') >= 3);
        });

        $this->assertSame([[1], ['a', 'b']], [$this->notes(1), array_column($this->jobs('q'), 'payload')]);
    }

    public function testLateRefusalLeavesTheCallToAnotherNode(): void
    {
        $this->serveWithoutRepeats();
        $slow = stream_socket_server('tcp://127.0.0.1:0');
        $env = ['POGOD_URL' => 'http://' . stream_socket_get_name($slow, false) . ",$this->proxy"];

        $this->start(self::PATIENT . '$note(json_decode($pogod->push("q", "a"))->code);', $env);
        $this->dir->await('it is repeated', fn () => $this->seen('POST-jobs'));
        $this->evaluate('$pogod->push("other", "");'); // so the repeat has its answer
        $first = stream_socket_accept($slow);
        fwrite($first, "HTTP/1.1 503 No\r\nContent-Length: 21\r\n\r\n" . '{"outcome":"nothing"}');

        $this->assertSame([[1], ['a']], [$this->notes(1), array_column($this->jobs('q'), 'payload')]);
    }

    public function testOfferOfASilentTryMakesNoQueueSeemEmpty(): void
    {
        $this->serve();
        pogo_queue_push('q', 'job');
        $slow = stream_socket_server('tcp://127.0.0.1:0');
        $env = ['POGOD_URL' => 'http://' . stream_socket_get_name($slow, false) . ",$this->url"];

        $this->start('$note($poller->take("q")?->payload);', $env);
        $first = stream_socket_accept($slow);
        fwrite($node = stream_socket_client("tcp://{$this->server->host}:8082"), fread($first, 8192));
        fgets($node);

        $this->assertSame(['job'], $this->notes(1));
    }

    public function testOnlyASilentCallForAnOfferLeavesDoubt(): void
    {
        $this->serve();
        $silent = stream_socket_server('tcp://127.0.0.1:0');
        $env = ['POGOD_URL' => 'http://' . stream_socket_get_name($silent, false) . ",$this->url"];

        $notes = $this->evaluate('$poller->cluster->call("queues/q/deliveries/1-1:1/touch", ["timeout" => 1]);
            $note($poller->cluster->secondsOfDoubt() > 0);', $env);

        $this->assertIsResource(stream_socket_accept($silent, 0));
        $this->assertSame([false], $notes);
    }

    public function testTokenCountsAsRefusedFromTheStartOfItsCall(): void
    {
        $this->serve();

        $notes = $this->evaluate('$poller->cluster->call("queues/q/offers/1-1:1/accept", ["worker" => "w"], 0.5);
            $note($poller->cluster->staysShutOut(0.5));', ['POGOD_TOKEN' => 'revoked']);

        $this->assertSame([true], $notes);
    }

    public function testHandshakeIsBegunAnewUnlessTheLineIsSlow(): void
    {
        $silent = stream_socket_server('tcp://127.0.0.1:0');
        $dialer = new Dialer(Address::ofUrl('https://' . stream_socket_get_name($silent, false)), new Trust(null));

        foreach ([2, 1] as $handshakes) {
            self::inVain(fn () => $dialer->dial(Clock::now() + 5));
            $this->assertSame($handshakes, self::connectionsTo($silent));
        }
    }

    public function testFirstPollGivesASlowHandshakeAWholeTry(): void
    {
        $silent = stream_socket_server('tcp://127.0.0.1:0');
        $cluster = new Cluster(Api::ofSettings('https://' . stream_socket_get_name($silent, false), 'token'));

        self::inVain(fn () => $cluster->poll(['q'], 0.0, fn () => false));
        $this->assertSame(4, self::connectionsTo($silent), 'two short tries, their rest, and a whole one');
    }

    public function testOnlyAPagesFirstRepeatMayCrowdASlowLine(): void
    {
        $delay = fn (float $patience, int $open): float => Hedging::delay(
            new Request('POST', '/slow-line', str_repeat('x', 1 << 19), '', 7, Repeat::Always, $patience),
            Address::ofUrl('http://127.0.0.1'),
            $open,
        );

        $this->assertSame([1.5, 5.0, 5.0], [$delay(0, 0), $delay(0, 1), $delay(60, 0)]);
    }

    public function testRepeatIsNoDuplicateOfItselfAndKeepsNoRefusalThatALateTryCouldUndo(): void
    {
        $this->serve("[queue.q]\nmax_messages = 1");

        [$keyed, $row] = $this->evaluate('$pogod->status(); touch("drop-POST-jobs");
            $note(json_decode($pogod->push("q", "a", ["idempotency_key" => "k"])));
            $pogod->node()->outbox("look", ["outbox" => "o"], 60); touch("hold-POST-push");
            $rows = ["outbox" => "o", "round" => 0, "keys" => ["k1"], "pushes" => [["queue" => "q", "payload" => "b"]]];
            $note($pogod->node()->outbox("push", $rows, 60)->mayHaveTakenPlace());');

        $this->assertSame([true, false, true], [$keyed['ok'], $keyed['duplicate'] ?? false, $row]);
        $this->assertSame(2, $this->seen('POST-push'));
    }

    public function testCallEndsAtItsTimeout(): void
    {
        $silent = stream_socket_server('tcp://127.0.0.1:0');
        $this->proxy = 'http://' . stream_socket_get_name($silent, false);

        [$answer] = $this->evaluate('$note(json_decode((new Client(timeout: 1.2))->push("q", "a")));');

        $this->assertSame(5, $answer['code']);
        $this->assertStringEndsWith('within 1.2 s: the outcome is unknown', $answer['message']);
    }

    private static function connectionsTo(mixed $listener): int
    {
        for ($count = 0; @stream_socket_accept($listener, 0);) {
            $count++;
        }

        return $count;
    }

    private static function inVain(callable $try): void
    {
        try {
            $try();
        } catch (Unsent | PollFailed) {
        }
    }
}
