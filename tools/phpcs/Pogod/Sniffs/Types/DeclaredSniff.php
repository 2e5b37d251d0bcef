<?php

declare(strict_types=1);

namespace Pogod\Sniffs\Types;

use PHP_CodeSniffer\Files\File;
use PHP_CodeSniffer\Sniffs\Sniff;

/** Functions declare the types of their parameters and results, and classes those of their properties. */
final class DeclaredSniff implements Sniff
{
    /** @return list<int> */
    public function register(): array
    {
        return [T_FUNCTION, T_VARIABLE];
    }

    /** @param int $at */
    public function process(File $file, mixed $at): void
    {
        $token = $file->getTokens()[$at];

        if ($token['code'] === T_FUNCTION) {
            $this->checkFunction($file, $at);
        } elseif ($this->isProperty($token) && $file->getMemberProperties($at)['type'] === '') {
            $file->addError("The property {$token['content']} has no type", $at, 'Property');
        }
    }

    private function checkFunction(File $file, int $at): void
    {
        foreach ($file->getMethodParameters($at) as $parameter) {
            if ($parameter['type_hint'] === '') {
                $file->addError("The parameter {$parameter['name']} has no type", $at, 'Parameter');
            }
        }

        $hasResult = !in_array($file->getDeclarationName($at), ['__construct', '__destruct'], true);
        if ($hasResult && $file->getMethodProperties($at)['return_type'] === '') {
            $file->addError('The result has no type', $at, 'Result');
        }
    }

    /** @param array{conditions: array<int, int|string>, nested_parenthesis?: array<int, int>} $token */
    private function isProperty(array $token): bool
    {
        $inClass = in_array(end($token['conditions']), [T_CLASS, T_TRAIT], true);

        return $inClass && empty($token['nested_parenthesis']);
    }
}
