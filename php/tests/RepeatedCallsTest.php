<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Tests\Support\RemoteCoreTestCase;

/** A proxy loses, delays or doubles the calls of a script. */
final class RepeatedCallsTest extends RemoteCoreTestCase
{
    /** It lets the request arrive that the proxy has held, and notes its status. */
    private const LATE = '$late = function () {
        $node = stream_socket_client(getenv("NODE"));
        fwrite($node, file_get_contents("held"));
        return (int) substr(fgets($node), 9, 3);
    };';

    #[TestWith(['drop'])]
    #[TestWith(['hold'])]
    #[TestWith(['twin'])]
    public function testEachCallTakesEffectOnce(string $fault): void
    {
        $this->serve();

        $notes = $this->evaluate(self::LATE . '
            $call = function (string $route, string $method, mixed ...$arguments) use ($pogod, $note, $late) {
                touch(getenv("FAULT") . "-POST-$route");
                $answer = json_decode($pogod->$method(...$arguments));
                $note([$answer->code, $answer->duplicate ?? false, is_file("held") ? $late() : 200]);
                return $answer;
            };
            $id = $call("jobs", "push", "q", "a", ["unique_key" => "k"])->id;
            $call("batch", "pushMany", "q", ["b", "c"]);
            $call("pushes", "pushEach", [["queue" => "q", "payload" => "d"], ["queue" => "q", "payload" => "e"]]);
            $call("signals", "signal", "q", $id, "go");
            $call("add", "kvAdd", "n", "1");
            $call("increment", "kvIncrement", "n", 1, 0, 2);
            $call("set", "kvSet", "v", "x");
            $call("extend", "kvExtend", "v", 600);
            $call("delete", "kvDelete", "v", "x");
            $call("acquire", "lockAcquire", "l", "me");
            $call("refresh", "lockRefresh", "l", "me", 600);
            $call("release", "lockRelease", "l", "me");
            $call("acquire", "lockAcquire", "l", "me", 0, ["wait" => 20]);
            $call("force-release", "lockForceRelease", "l");
        ', ['FAULT' => $fault, 'NODE' => "{$this->server->host}:8082"]);

        $this->assertSame(array_fill(0, 14, [1, false, 200]), $notes);
        $this->assertSame([], glob("{$this->dir->dir}/$fault-*"));
        $this->assertSame(['a', 'b', 'c', 'd', 'e'], array_column($this->jobs('q'), 'payload'));
        $this->assertSame(['2', 7], [json_decode(pogo_kv_get('n'))->value, json_decode(pogo_lock_get('l'))->code]);
    }

    public function testLateTryUndoesNoLaterCallAndKeepsARefusal(): void
    {
        $this->serve("[queue.small]\nmax_messages = 1");

        $notes = $this->evaluate(self::LATE . '
            touch("hold-POST-set");
            $pogod->kvSet("v", "first");
            $pogod->kvSet("v", "second");
            $note($late(), json_decode($pogod->kvGet("v"))->value);

            $pogod->push("small", "fills it");
            touch("hold-POST-jobs");
            $note(json_decode($pogod->push("small", "refused"))->code);
            $pogod->clear("small");
            $note($late());
        ', ['NODE' => "{$this->server->host}:8082"]);

        $this->assertSame([409, 'second', 0, 507], $notes);
        $this->assertSame([], $this->jobs('small'));
    }

    public function testWithoutADecisionAJobMakesOnlyHarmlessCallsAnew(): void
    {
        $this->serveWithoutRepeats();
        pogo_lock_acquire('l', 'me');

        $notes = $this->evaluate('
            $begin("q");
            $call = function (string $fault, string $method, mixed ...$arguments) use ($pogod, $note) {
                touch($fault);
                $note(json_decode($pogod->$method(...$arguments))->code);
            };
            $call("drop-POST-release", "lockRelease", "l", "me");
            $call("hold-POST-set", "kvSet", "v", "x");
            $call("hold-POST-delete", "kvDelete", "v", "x");
            $call("drop-POST-delete", "kvDelete", "v");
            $call("late-POST-set", "kvSet", "v", "y");
        ');

        $this->assertSame([1, 1, 5, 1, 5], $notes);
        $this->assertSame([7, 7], [json_decode(pogo_kv_get('v'))->code, json_decode(pogo_lock_get('l'))->code]);
    }

    public function testRefusedRepeatLeavesTheOutcomeUnknown(): void
    {
        $this->serveWithoutRepeats();

        [$answer] = $this->evaluate('touch("drop-POST-jobs"); $note(json_decode($pogod->push("q", "a")));');

        $this->assertSame(5, $answer['code']);
        $this->assertStringEndsWith('the outcome is unknown', $answer['message']);
        $this->assertSame([2, 1], [$this->seen('POST-jobs'), count($this->jobs('q'))]);
    }
}
