<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PhpToken;
use PHPUnit\Framework\Attributes\TestWith;
use PHPUnit\Framework\TestCase;
use Symfony\Component\Finder\Finder;

/** Only Native calls the extension, only Answers has the codes, and only Wording reads the node's English. */
final class OneWayTest extends TestCase
{
    private const SEARCH = '(str_contains|str_(starts|ends)_with|stri?pos|stri?str|preg_match|Str::\w+)';
    private const TEXT = '(message\b|getMessage\(|\$reason\b|\[\'reason\'\]|lastError\()';

    private const RULES = [
        'calls the extension' => '/(?<![\w"])pogo_\w+\(|[\'"]\\\\?pogo(_\w*)?[\'"$]/',
        'tests for the extension' => '/\bExtension::/',
        'declares a code' => '/const (FULL|ACCEPTED|UNAVAILABLE|TOO_LARGE|FAILED|UNKNOWN\w*|UNMET|NOT_YET) = \d/',
        'matches a message' => '/' . self::SEARCH . '\([^;\n]*' . self::TEXT . '|' . self::TEXT . '\S* [=!]== \'\w/',
    ];

    /** Where each of them may be done. */
    private const PLACES = [
        'calls the extension' => 'src/Native/',
        'tests for the extension' => 'src/Native/',
        'declares a code' => 'src/Answers/',
        'matches a message' => 'src/Answers/Wording.php',
    ];

    public function testNoOtherFileBreaksARule(): void
    {
        $found = [];
        $sources = Finder::create()->in(dirname(__DIR__))->path('~^(\w+/)?(src|config)/~')->name('*.php');
        foreach ($sources as $file) {
            foreach (self::breaches($file->getContents()) as $rule => $count) {
                if (!str_starts_with($file->getRelativePathname(), self::PLACES[$rule])) {
                    $found[] = "{$file->getRelativePathname()} $rule $count";
                }
            }
        }

        $this->assertEqualsCanonicalizing([
            'src/Node/Gateway.php tests for the extension 5',            // it asks Native which way to choose
            'src/Http/StoreCalls.php calls the extension 1',             // it only names the function in an error
            'laravel/src/PogodException.php declares a code 4',          // public constants
            'laravel/src/Outbox/LaravelDatabase.php matches a message 1', // of SQLite
            'laravel/src/Move/RedisQueues.php matches a message 3',      // of Redis
            'laravel/src/Move/RedisServer.php matches a message 1',      // of Redis
            'src/Check/ProcessEnvironment.php calls the extension 1',    // it only leaves the name out of a list
            'laravel/src/Payload/Reason.php matches a message 2',          // the package's own marks
            'laravel/src/Reports/ProgressMessage.php matches a message 2', // its own mark of encryption
            'src/Children/ChildError.php matches a message 2',           // how the packages word an exception
        ], $found);
    }

    #[TestWith(['\pogo_queue_ack($q, $id);', 'calls the extension'])]
    #[TestWith(['function_exists("pogo_$name");', 'calls the extension'])]
    #[TestWith(['const UNMET = 7;', 'declares a code'])]
    #[TestWith(['str_contains($e->getMessage(), "full");', 'matches a message'])]
    #[TestWith(['preg_match("/full/", $said[\'message\']);', 'matches a message'])]
    public function testTheRulesFind(string $code, string $rule): void
    {
        $this->assertSame([$rule => 1], self::breaches("<?php $code // pogo_queue_ack()"));
    }

    /** @return array<string, int> */
    private static function breaches(string $source): array
    {
        $code = implode(array_filter(PhpToken::tokenize($source), fn ($t) => !$t->is([T_COMMENT, T_DOC_COMMENT])));

        return array_filter(array_map(fn (string $pattern) => preg_match_all($pattern, $code), self::RULES));
    }
}
