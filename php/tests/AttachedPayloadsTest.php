<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Http\Attachments;
use Pogod\Tests\Support\RemoteCoreTestCase;

/** Large payloads follow the JSON as they are, wherever the node and the proxies allow that. */
final class AttachedPayloadsTest extends RemoteCoreTestCase
{
    private const LARGE = '$large = file_get_contents("large");';

    private const PUSHES = [
        '$note(json_decode($pogod->push("q", $large, ["tags" => ["t"]]))->code);',
        '$note(json_decode($pogod->pushMany("q", ["x" => "", "y" => $large]))->code);',
        '$each = [["queue" => "q", "payload" => $large], ["queue" => "q", "payload" => "b"]];
        $note(json_decode($pogod->pushEach($each))->code);',
    ];

    private const TAKE = '$note($poller->take("q")->payload === $large);';

    /** Each script is new, as a page is. */
    public function testLargePayloadsArriveAsTheyAre(): void
    {
        $large = $this->serveWithPayload();

        foreach (self::PUSHES as $push) {
            $this->assertSame([1], $this->evaluate(self::LARGE . $push));
        }

        $this->assertSame([$large, '', $large, $large, 'b'], array_column($this->jobs('q'), 'payload'));
    }

    #[TestWith(['nothing', '', 4, 1])]
    #[TestWith(['drop-POST-jobs', '', 5, 2])]
    #[TestWith(['json-only', '', 2, 2])]
    #[TestWith(['json-only', '1', 0, 1])]
    public function testEachJobIsPushedOnce(string $fault, string $jsonOnly, int $attached, int $tries): void
    {
        $large = $this->serveWithPayload();
        $this->dir->write($fault, '');
        $code = self::LARGE . implode(self::PUSHES) . '$pogod->pushMany("small", ["a"]);' . self::TAKE;

        $this->assertSame([1, 1, 1, true], $this->evaluate($code, ['POGOD_SIMPLE_HTTP' => $jsonOnly]));

        $this->assertSame([$attached, $tries], [$this->seen('attached'), $this->seen('POST-jobs')]);
        $this->assertSame([2, 1], [$this->seen('POST-batch'), $this->seen('POST-pushes')]);
        $this->assertSame(['', $large, $large, 'b'], array_slice(array_column($this->jobs('q'), 'payload'), -4));
        $this->assertCount(5, [...$this->jobs('q'), ...$this->jobs('q', 'reserved')]);
    }

    public function testRefusedRepeatIsNotPushedAnew(): void
    {
        $this->serveWithPayload();
        $this->dir->write('json-only', '/repeat/');
        $this->dir->write('drop-POST-jobs', '');

        $this->assertSame([5], $this->evaluate(self::LARGE . self::PUSHES[0]));
        $this->assertCount(1, $this->jobs('q'));
    }

    public function testErrorsAreThoseOfPlainJson(): void
    {
        $this->serveWithPayload();
        $code = self::LARGE . '
            foreach ([["$large\xff", []], [str_repeat($large, 50), []], [$large, ["dealy" => 1]]] as [$p, $o]) {
                $each = [["queue" => "q", "payload" => $p, "options" => $o]];
                $calls = ["push" => ["q", $p, $o], "pushMany" => ["q", ["a", $p], $o], "pushEach" => [$each]];
                foreach ($calls as $method => $arguments) {
                    try {
                        $note($pogod->$method(...$arguments));
                    } catch (ValueError $e) {
                        $note($e->getMessage());
                    }
                }
            }';

        $this->assertSame($this->evaluate($code, ['POGOD_SIMPLE_HTTP' => '1']), $this->evaluate($code));
        $this->assertSame([9, []], [$this->seen('attached'), $this->jobs('q')]);
    }

    public function testAnswerIsWholeOrEmpty(): void
    {
        $json = '{"delivery":{"payload":null},"result":{"payload":null}}';

        $whole = ['delivery' => ['payload' => 'ab'], 'result' => ['payload' => null]];
        $this->assertSame($whole, Attachments::decode("$json\0362\nab"));
        foreach (["\036", "\0363\nab", "\0361\nab", "\0360\n\0360\n\0360\n"] as $rest) {
            $this->assertSame([], Attachments::decode($json . $rest));
        }
    }

    /** The payload has a byte order mark, the form's own signs, and more commas than a document may have. */
    private function serveWithPayload(): string
    {
        $this->serve();
        $large = "\u{FEFF}\0361\né\0" . str_repeat(',', 25_000) . "\"\\\n";
        $this->dir->write('large', $large);

        return $large;
    }
}
