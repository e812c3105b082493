"""Code shared by functions and procedures: signatures, handler languages, bodies, SHOW and DESCRIBE.

The types are declared in objects/function.py and objects/procedure.py.
"""
