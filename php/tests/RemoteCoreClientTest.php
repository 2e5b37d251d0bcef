<?php

declare(strict_types=1);

namespace Pogod\Tests;

use Pogod\Tests\Support\RemoteCoreTestCase;

/** Several addresses, and the connection that Pogod\Client keeps. */
final class RemoteCoreClientTest extends RemoteCoreTestCase
{
    public function testCallGoesOnToTheNextAddress(): void
    {
        $this->serve();
        $env = ['POGOD_URL' => " http://{$this->server->host}:1, $this->proxy/\n$this->url,"];
        $push = fn (string $arguments): array
            => $this->evaluate("touch('drop-POST-jobs'); \$note(json_decode(\$pogod->push($arguments))->code);", $env);

        $this->assertSame([1], $push('"q", "plain"'));
        array_map(rmdir(...), glob("{$this->dir->dir}/pogod-away-*")); // a slow machine has left one
        $this->assertSame([1], $push('"q", "keyed", ["idempotency_key" => "k"]'));
        $this->assertSame(['plain', 'keyed'], array_column($this->jobs('q'), 'payload'));

        // The refusal of the last address must not hide that the first may have done it.
        $this->assertSame([5], $this->evaluate(
            'touch("deny-POST-jobs"); $note(json_decode($pogod->push("q", "", ["idempotency_key" => "l"]))->code);',
            ['POGOD_URL' => "$this->proxy,http://{$this->server->host}:1"],
        ));
    }

    public function testSilentAddressCostsOneProcessItsTime(): void
    {
        $this->serve();
        $silent = stream_socket_server('tcp://127.0.0.1:0');
        $first = 'http://' . stream_socket_get_name($silent, false);

        $this->evaluate('(new Client(timeout: 0.6))->status();', ['POGOD_URL' => "$first,$this->url"]);
        $this->assertIsResource(stream_socket_accept($silent, 0));

        $this->evaluate('$pogod->push("q", "job");', ['POGOD_URL' => "$first,$this->proxy"]);
        $this->assertFalse(@stream_socket_accept($silent, 0));
        $this->assertCount(1, $this->jobs('q'));
    }

    public function testOnlyACallThatCannotBeRepeatedNeedsAFreshConnection(): void
    {
        $this->serve();

        $this->evaluate('$pogod->status(); usleep(260_000); (new Client())->push("q", ""); usleep(260_000);
            $pogod->pause("q");');
        $expected = 'connect GET-queues POST-jobs connect POST-pause ';
        $this->assertSame($expected, strtr($this->dir->read('proxy.log'), "\n", ' '));
    }

    public function testForksAndSignalsOverTls(): void
    {
        $this->dir->run('openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=node '
            . "-addext subjectAltName=IP:127.0.0.1 -keyout admin.key -out admin.crt");
        $this->serve("[admin.tls]\ncert = 'admin.crt'\nkey = 'admin.key'");

        $notes = $this->evaluate('
            $attempt = $begin("q");
            $pushed = 0;
            for ($i = 0; $i < 4; $i++) {
                if (pcntl_fork() === 0) {
                    exit($i % 2 ? $pogod->push("children", "child") : 0);
                }
                do {
                    $codes[json_decode($pogod->push("parent", ""))->code] = true;
                    $pushed++;
                    $codes[$attempt->lease->touch()] = true;
                } while (pcntl_wait($status, WNOHANG) === 0);
            }
            $note(json_decode($pogod->status("parent"))->queues[0]->pending - $pushed);
            $note(array_keys($codes), $attempt->lease->touch(), $attempt->end(Outcome::ack())->code);

            pcntl_async_signals(true);
            pcntl_signal(SIGALRM, function () use ($pogod, &$pending) {
                $pending = json_decode($pogod->status("children"))->queues[0]->pending;
                pcntl_alarm(1); // on a slow machine, the poll may not have begun
            });
            pcntl_alarm(1);
            $start = time();
            $poller->await(["q"], 20);
            pcntl_alarm(0);
            $note($pending, time() - $start < 15, $begin("other")->end(Outcome::ack())->code);
        ', ['POGOD_URL' => str_replace('http:', 'https:', $this->proxy), 'POGOD_ADMIN_CA' => 'admin.crt']);

        $this->assertSame([0, [1], 1, 1, 2, true, 1], $notes);
    }

    public function testAnUnknownRouteOfTheStoreAsksForAnUpgrade(): void
    {
        $this->serve();
        $this->dir->write('refuse-404', '/api/v1/');

        [$new, $old] = $this->evaluate('$node = (new Client())->node();
            $note($node->kvGetMany(["a"])->message, $node->kvGet("a")->message);');

        $this->assertStringEndsWith('needs pogod 0.8 or later for this: upgrade older nodes first', $new);
        $this->assertStringNotContainsString('upgrade', $old);
    }

    public function testANodeThatIsAwayIsAskedOnceForManyPortions(): void
    {
        $this->serve();
        $this->dir->write('refuse-404', '/api/v1/');

        $codes = $this->evaluate('$push = new Pogod\Pushes\Push("q", "a");
            $answers = (new Pogod\Pushes\NodeSender((new Client())->node()))->send(array_fill(0, 2500, $push));
            $note(array_count_values(array_column($answers, "code")));');

        $this->assertSame([[[2 => 2500]], 1], [$codes, $this->seen('POST-pushes')]);
    }
}
